/**
 * Reads the service interfaces of a project, and adds missing methods to their implementations.
 *
 * <p>The Java compiler reads the sources, and text is inserted at its positions, so all other bytes
 * of a file are kept. Uses {@code example} and {@code project}. Begin with {@link
 * io.doudou.cli.code.ServiceCode}.
 */
@NullMarked
package io.doudou.cli.code;

import org.jspecify.annotations.NullMarked;
