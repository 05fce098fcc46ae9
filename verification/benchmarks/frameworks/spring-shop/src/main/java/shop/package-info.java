/** The example shop on Spring Boot. Begin with {@link shop.Orders}. */
@NullMarked
package shop;

import org.jspecify.annotations.NullMarked;
