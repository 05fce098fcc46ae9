/** Recognizes the envelope in which go-micro's brokers send a message. */
@NullMarked
package io.doudou.broker.micro;

import org.jspecify.annotations.NullMarked;
