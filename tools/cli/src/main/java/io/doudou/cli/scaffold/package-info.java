/** Writes the first files of a project. Begin with {@link io.doudou.cli.scaffold.NewProject}. */
@NullMarked
package io.doudou.cli.scaffold;

import org.jspecify.annotations.NullMarked;
