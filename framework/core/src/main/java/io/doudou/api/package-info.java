/**
 * The marks that say who an exported type is for: {@link io.doudou.api.Api} for applications,
 * {@link io.doudou.api.Spi} for plugins, and {@link io.doudou.api.Internal} for generated code and
 * other modules. A nested type has the mark of the type around it.
 *
 * <p>These marks are kept in sources and Javadoc only. {@link io.doudou.api.Experimental} stands
 * beside one of them on new API that may still change.
 */
@NullMarked
package io.doudou.api;

import org.jspecify.annotations.NullMarked;
