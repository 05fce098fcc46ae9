/** Gives tests a database server of the project's kind. */
@NullMarked
package io.doudou.testkit.databases;

import org.jspecify.annotations.NullMarked;
