/**
 * Lets two versions of a program find out whether they number the fields of a message alike.
 *
 * <p>Uses {@code codec} and {@code fault}. Begin with {@link io.doudou.codec.layout.Layout}.
 */
@NullMarked
package io.doudou.codec.layout;

import org.jspecify.annotations.NullMarked;
