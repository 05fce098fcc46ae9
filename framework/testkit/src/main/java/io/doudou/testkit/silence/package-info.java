/** Tests what plugins do when their connections fall silent without being closed. */
@NullMarked
package io.doudou.testkit.silence;

import org.jspecify.annotations.NullMarked;
