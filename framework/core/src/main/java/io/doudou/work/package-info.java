/** The context of a request, an event or a job, and its way to other threads. Internal. */
@NullMarked
package io.doudou.work;

import org.jspecify.annotations.NullMarked;
