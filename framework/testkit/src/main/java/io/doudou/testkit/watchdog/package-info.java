/**
 * Ends a test JVM that hangs where JUnit's timeout cannot reach it. It is off unless the build
 * turns it on, as that of Doudou does. Begin with {@link
 * io.doudou.testkit.watchdog.WatchdogExtension}.
 */
@NullMarked
package io.doudou.testkit.watchdog;

import org.jspecify.annotations.NullMarked;
