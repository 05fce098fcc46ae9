/** The tables, transactions, events and tasks of the guides on data and events. */
@NullMarked
@Shared
package bookshop;

import io.doudou.data.Shared;

import org.jspecify.annotations.NullMarked;
