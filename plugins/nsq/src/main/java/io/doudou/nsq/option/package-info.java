/** The settings of the NSQ broker. */
@NullMarked
package io.doudou.nsq.option;

import org.jspecify.annotations.NullMarked;
