/** A market of several merchants, with a live page, a saga and an audit trail. */
@NullMarked
package market;

import org.jspecify.annotations.NullMarked;
