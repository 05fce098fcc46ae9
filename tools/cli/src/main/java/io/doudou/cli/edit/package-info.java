/**
 * Changes to a user's files that keep every other byte: encoding, line ends and indentation. New
 * files are filled from templates.
 */
@NullMarked
package io.doudou.cli.edit;

import org.jspecify.annotations.NullMarked;
