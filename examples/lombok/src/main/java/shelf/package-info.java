/**
 * A service whose stored class is completed by Lombok and mapped to the response by MapStruct.
 *
 * <p>Their annotation processors and Doudou's run in one compilation; the {@code pom.xml} names
 * Lombok and MapStruct as their manuals say. Begin with {@link shelf.Shelf}.
 */
@NullMarked
package shelf;

import org.jspecify.annotations.NullMarked;
