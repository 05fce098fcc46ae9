/** Combines the framework's log with that of a program that uses Logback. */
module io.doudou.logback {
    requires io.doudou.http;
    requires io.doudou.logging;
    // Optional: without them this module does nothing.
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;
    requires static org.slf4j;

    provides io.doudou.app.LogLibrary with
            io.doudou.logback.LogbackLibrary;
}
