/**
 * Message descriptors: the messages of a service as a {@code .proto} file describes them, and their
 * stable field numbers.
 *
 * <p>{@code ShapesReader} derives them from the model, and {@code NumberLock} restores the saved
 * field numbers. {@code SectionReader} describes the model as a contract. Uses the model only.
 * Begin with {@link io.doudou.generator.shape.Shapes}.
 */
@NullMarked
package io.doudou.generator.shape;

import org.jspecify.annotations.NullMarked;
