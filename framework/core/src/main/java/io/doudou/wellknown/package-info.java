/**
 * The types of {@code google.protobuf} that the JDK has no counterpart for.
 *
 * <p>Records from {@code .proto} files use them. Begin with {@link io.doudou.wellknown.Struct}.
 */
@NullMarked
package io.doudou.wellknown;

import org.jspecify.annotations.NullMarked;
