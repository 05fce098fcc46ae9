/**
 * A Doudou project on disk: its names, modules and build.
 *
 * <p>Uses {@code shell}, and no commands. Begin with {@link io.doudou.cli.project.Project}.
 */
@NullMarked
package io.doudou.cli.project;

import org.jspecify.annotations.NullMarked;
