/** Writes mock methods and first tests as text, with example values that pass validation. */
@NullMarked
package io.doudou.cli.example;

import org.jspecify.annotations.NullMarked;
