/**
 * The commands of the program {@code doudou}, one class each, most named after the command.
 *
 * <p>Options are fields, and one method does the work. Terminal, programs and environment come
 * through the constructor ({@link io.doudou.cli.CommandContext}). Uses {@code project} (files and
 * builds), {@code code} (reading and extending Java sources), {@code table}, {@code watch}, {@code
 * run}, {@code pack}, {@code kube}, {@code cluster}, {@code seed} and {@code shell}. Begin with
 * {@link io.doudou.cli.Doudou}.
 */
@NullMarked
package io.doudou.cli;

import org.jspecify.annotations.NullMarked;
