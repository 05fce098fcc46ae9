/** What one node records and knows: its spans, its traffic, its services, jobs and load. */
@NullMarked
package io.doudou.management.recording;

import org.jspecify.annotations.NullMarked;
