/**
 * The findings that {@code svc pack}, {@code push} and {@code render} print: what a program can
 * lose or expose in the place that it is shipped to.
 *
 * <p>Each {@link io.doudou.cli.finding.Hazard} judges a {@link io.doudou.cli.finding.Shipment}, and
 * stays silent about what that does not show. {@link io.doudou.cli.finding.FindingList} prints the
 * findings that the user has not accepted.
 */
@NullMarked
package io.doudou.cli.finding;

import org.jspecify.annotations.NullMarked;
