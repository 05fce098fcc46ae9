/** Combines the framework's log with that of a program that uses Log4j 2. */
module io.doudou.log4j {
    requires io.doudou.http;
    requires io.doudou.logging;
    requires java.logging;
    // For the listener of changed configurations, which Log4j needs, too.
    requires static java.desktop;
    // Optional: without them this module does nothing.
    requires static org.apache.logging.log4j;
    requires static org.apache.logging.log4j.core;

    provides io.doudou.app.LogLibrary with
            io.doudou.log4j.Log4jLibrary;
    provides org.apache.logging.log4j.core.util.ContextDataProvider with
            io.doudou.log4j.CallData;
}
