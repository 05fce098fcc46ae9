/** Pages and endpoints for the people who operate a service. */
// Prometheus has only automatic modules, and the gateway is compiled later.
@SuppressWarnings({"requires-automatic", "module", "exports"})
module io.doudou.management {
    exports io.doudou.management;
    exports io.doudou.management.openapi to
            io.doudou.gateway;

    requires transitive io.doudou.http;
    requires static java.sql;
    requires io.prometheus.writer.text;
    requires io.prometheus.metrics.instrumentation.jvm;
    requires io.prometheus.metrics.model;
    requires java.net.http;
    requires jdk.management;
    requires static jdk.jfr;

    provides io.doudou.http.NodeRecorder.Source with
            io.doudou.management.Management;
    provides io.doudou.http.Surface with
            io.doudou.management.Management;
}
