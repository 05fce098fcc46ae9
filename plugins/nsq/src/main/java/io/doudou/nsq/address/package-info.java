/** The address of an nsqd, which the settings check and the broker uses. */
@NullMarked
package io.doudou.nsq.address;

import org.jspecify.annotations.NullMarked;
