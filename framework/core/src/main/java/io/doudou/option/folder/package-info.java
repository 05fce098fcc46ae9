/** Finds the repository around a program, and the folder of its settings. */
@NullMarked
package io.doudou.option.folder;

import org.jspecify.annotations.NullMarked;
