/**
 * A service in a project that has no parent POM, or a company's own.
 *
 * <p>Begin with the {@code pom.xml}: it has the settings that a service needs to compile without
 * {@code doudou-parent}.
 */
@NullMarked
package ownparent;

import org.jspecify.annotations.NullMarked;
