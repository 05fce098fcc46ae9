/** Pages and endpoints for the people who operate a service. */
// Prometheus has only automatic modules.
@SuppressWarnings("requires-automatic")
module io.doudou.management {
    exports io.doudou.management;

    requires transitive io.doudou.http;
    requires static java.sql;
    requires io.prometheus.writer.text;
    requires io.prometheus.metrics.instrumentation.jvm;
    requires io.prometheus.metrics.model;

    provides io.doudou.http.Surface with
            io.doudou.management.Management;
}
