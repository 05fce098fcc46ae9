/** The sockets that JDBC drivers are given, so that a wait on a silent connection can be ended. */
@NullMarked
package io.doudou.data.socket;

import org.jspecify.annotations.NullMarked;
