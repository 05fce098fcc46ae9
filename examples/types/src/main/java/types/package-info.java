/**
 * The value types, parameter locations, verbs and constraints that a service interface may use, in
 * four services that echo their input.
 *
 * <p>{@link types.ScalarService} has scalar values with each verb; {@link types.ShapeService} the
 * values that exist only in JSON; {@link types.PlaceService} the parameter locations; {@link
 * types.LimitService} the constraints. The tests call every operation according to its OpenAPI
 * document. Begin with {@code ScalarService}.
 */
@NullMarked
package types;

import org.jspecify.annotations.NullMarked;
