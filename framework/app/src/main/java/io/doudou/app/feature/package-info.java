/** The contract between an application and its parts, for Doudou's own modules. */
@NullMarked
package io.doudou.app.feature;

import org.jspecify.annotations.NullMarked;
