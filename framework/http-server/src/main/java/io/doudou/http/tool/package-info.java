/** Routes as tools for agents: the contract between those that offer them and a protocol. */
@NullMarked
package io.doudou.http.tool;

import org.jspecify.annotations.NullMarked;
