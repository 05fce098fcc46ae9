/** Finds out whom the deployment of a program would break. */
@NullMarked
package io.doudou.cli.change;

import org.jspecify.annotations.NullMarked;
