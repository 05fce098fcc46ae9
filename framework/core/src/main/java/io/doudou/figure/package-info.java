/**
 * Metrics as plain values.
 *
 * <p>The module {@code management} shows them on pages and to Prometheus. Begin with {@link
 * io.doudou.figure.Metric}.
 */
@NullMarked
package io.doudou.figure;

import org.jspecify.annotations.NullMarked;
