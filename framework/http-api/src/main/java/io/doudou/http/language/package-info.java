/** Translates faults and problems with a program's message bundles. */
@NullMarked
package io.doudou.http.language;

import org.jspecify.annotations.NullMarked;
