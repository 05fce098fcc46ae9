package io.doudou.tidy;

import com.tngtech.archunit.core.domain.JavaClass;

import io.doudou.text.Modules;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A module of this project: its packages, and what its classes may use beside the JDK.
 *
 * @param name the name of its folder, which is also the end of the artifact's name
 * @param packages the packages that live here, with the subpackages that no other module lists
 * @param modules the names of the modules that it may use; their dependencies are not included
 * @param libraries the prefixes of other packages that it may use
 */
record ProjectModule(
        String name, List<String> packages, List<String> modules, List<String> libraries) {

    /** Dependencies that every module may use: the JDK, primitives, and nullness annotations. */
    private static final List<String> ALWAYS_ALLOWED =
            List.of("java", "javax", "jdk", "org.w3c.dom", "org.xml.sax", "", "org.jspecify");

    private static final String JACKSON = "com.fasterxml.jackson.core";
    private static final String NETTY = "io.netty";

    private static final ProjectModule CORE =
            alone("core")
                    .owning(
                            "api",
                            "broker",
                            "call",
                            "codec",
                            "contract",
                            "debug",
                            "fault",
                            "figure",
                            "health",
                            "hosted",
                            "job",
                            "memory",
                            "option",
                            "outgoing",
                            "plugin",
                            "protocol",
                            "registry",
                            "release",
                            "selector",
                            "service",
                            "stream",
                            "system",
                            "task",
                            "time",
                            "transport",
                            "work",
                            "warning",
                            "wellknown")
                    .with(JACKSON);

    static final ProjectModule GOSSIP = onCore("gossip");

    /** The generator knows only the codecs and contracts of {@code core}, and its release. */
    static final ProjectModule GENERATOR =
            alone("generator")
                    .owning("comparison", "generator")
                    .on("protobuf")
                    .with(
                            "io.doudou.codec",
                            "io.doudou.contract",
                            "io.doudou.release",
                            "com.palantir.javapoet",
                            "com.sun.source");

    static final ProjectModule CLI =
            onCore("cli")
                    .on(
                            "app",
                            "data",
                            "gateway",
                            "generator",
                            "gossip",
                            "http-api",
                            "mcp",
                            "openapi",
                            "postgres",
                            "wiring")
                    .with(
                            "com.sun.source",
                            "picocli",
                            "io.methvin",
                            "org.snakeyaml",
                            "org.h2.tools");

    /** All modules that users have on the class path of a service, a test or a build. */
    static final List<ProjectModule> SHIPPED =
            List.of(
                    CORE,
                    GOSSIP,
                    onCore("mdns"),
                    onCore("data")
                            .on("wiring")
                            .with(
                                    "org.jooq",
                                    "org.h2",
                                    "org.sqlite",
                                    "com.mysql.cj",
                                    "org.apache.ibatis",
                                    "org.hibernate",
                                    "org.springframework.jdbc",
                                    "org.springframework.transaction",
                                    "com.zaxxer.hikari",
                                    "jakarta.persistence",
                                    "org.junit.jupiter.api.extension"),
                    onCore("process"),
                    onCore("jobs"),
                    onCore("wiring"),
                    onCore("logging"),
                    onCore("http-syntax")
                            .owning(
                                    "http.form",
                                    "http.items",
                                    "http.memory",
                                    "http.span",
                                    "http.text",
                                    "http.wire")
                            .with(NETTY),
                    onCore("http-engine").owning("http.loop").with(NETTY),
                    onCore("http-api").owning("http").on("http-syntax"),
                    // The server and the client must not know each other.
                    onCore("http-server")
                            .owning(
                                    "http.dispatch",
                                    "http.filter",
                                    "http.inbound",
                                    "http.once",
                                    "http.overload",
                                    "http.protocol",
                                    "http.server",
                                    "http.tool")
                            .on("http-api", "http-engine", "http-syntax", "logging")
                            .with(NETTY, "com.aayushatharva.brotli4j"),
                    onCore("http-client")
                            .owning("client", "http.client", "http.retry", "http.socket")
                            .on("http-api", "http-engine", "http-syntax")
                            .with(NETTY),
                    onCore("http-broker")
                            .owning("http.broker", "http.topic")
                            .on(
                                    "http-api",
                                    "http-client",
                                    "http-engine",
                                    "http-server",
                                    "http-syntax"),
                    onCore("app")
                            .on(
                                    "http-api",
                                    "http-broker",
                                    "http-client",
                                    "http-engine",
                                    "http-server",
                                    "http-syntax",
                                    "jobs",
                                    "logging",
                                    "process",
                                    "wiring"),
                    // Only a name under which programs require app and http-api.
                    alone("http").owning(),
                    onCore("management")
                            .on("http-api")
                            .with("io.prometheus", "com.sun.management", "jdk.jfr"),
                    onCore("security")
                            .on("app", "http-api", "http-syntax")
                            .with("com.nimbusds", "org.bouncycastle.crypto"),
                    onCore("gateway")
                            .on(
                                    "app",
                                    "http-api",
                                    "http-client",
                                    "http-engine",
                                    "http-server",
                                    "http-syntax",
                                    "management",
                                    "security")
                            .with(NETTY, JACKSON),
                    onCore("telemetry")
                            .on("http-api")
                            .with("io.opentelemetry.api", "io.opentelemetry.context"),
                    onCore("logback").on("app", "logging").with("ch.qos.logback", "org.slf4j"),
                    onCore("log4j").on("app", "logging").with("org.apache.logging.log4j"),
                    onCore("testkit")
                            .on("wiring")
                            .with(
                                    "org.junit",
                                    "org.opentest4j",
                                    "org.assertj",
                                    "com.sun.management",
                                    "com.sun.net.httpserver"),
                    onCore("protobuf").with(JACKSON),
                    onCore("grpc").on("protobuf"),
                    onCore("gomicro").on("protobuf"),
                    onCore("websocket").with(NETTY),
                    onCore("mcp").on("http-api", "http-server", "http-syntax"),
                    onCore("bson").with("org.bson", JACKSON),
                    onCore("consul"),
                    onCore("dns").with("org.xbill.DNS"),
                    onCore("etcd"),
                    onCore("eureka"),
                    onCore("kafka").with("org.apache.kafka"),
                    onCore("kubernetes"),
                    onCore("mqtt").with("org.eclipse.paho.mqttv5"),
                    onCore("nats").with("io.nats.client"),
                    onCore("nsq"),
                    onCore("pubsub")
                            .with(
                                    "com.google.api",
                                    "com.google.auth",
                                    "com.google.cloud.pubsub",
                                    "com.google.protobuf",
                                    "com.google.pubsub",
                                    "io.grpc"),
                    onCore("rabbitmq").with("com.rabbitmq.client"),
                    onCore("redis").owning("redis", "gosd").with("redis.clients.jedis"),
                    onCore("zookeeper").with("org.apache.curator", "org.apache.zookeeper"),
                    GENERATOR,
                    alone("protoc").with("com.google.protobuf"),
                    onCore("postgres").on("wiring").with("org.tukaani.xz"),
                    onCore("openapi").with("org.snakeyaml"),
                    alone("image").with("com.google.cloud.tools.jib"),
                    CLI);

    /** The modules that a running service loads. */
    static final List<ProjectModule> RUNNING =
            SHIPPED.stream().filter(module -> Modules.running().contains(module.folder())).toList();

    Path folder() {
        return Modules.named(name);
    }

    /** The path of a source file in this module; {@code file} begins with its package folders. */
    Path source(String file) {
        return folder().resolve("src/main/java").resolve(file);
    }

    /** Whether a class of this module may use the other. */
    boolean mayDependOn(JavaClass other) {
        var target = other.getBaseComponentType().getPackageName();
        return Stream.concat(ALWAYS_ALLOWED.stream(), libraries.stream())
                        .anyMatch(prefix -> isBelow(target, prefix))
                || owner(target)
                        .filter(owner -> owner.equals(name) || modules.contains(owner))
                        .isPresent();
    }

    /** Whether the package is one of this module. */
    boolean owns(String packageName) {
        return owner(packageName).filter(name::equals).isPresent();
    }

    @Override
    public String toString() {
        return name;
    }

    static boolean isBelow(String name, String prefix) {
        return name.equals(prefix) || (!prefix.isEmpty() && name.startsWith(prefix + "."));
    }

    /** The name of the module that lists this package, or else the nearest one above it. */
    private static Optional<String> owner(String packageName) {
        record Listed(String prefix, String module) {}
        return SHIPPED.stream()
                .flatMap(module ->
                        module.packages.stream().map(prefix -> new Listed(prefix, module.name)))
                .filter(listed -> isBelow(packageName, listed.prefix))
                .max(Comparator.comparingInt(listed -> listed.prefix.length()))
                .map(Listed::module);
    }

    /** A module with the package of its name, which may use nothing. */
    private static ProjectModule alone(String name) {
        return new ProjectModule(name, List.of("io.doudou." + name), List.of(), List.of());
    }

    /** A module with the package of its name, which may use {@code core}. */
    private static ProjectModule onCore(String name) {
        return alone(name).on("core");
    }

    /** This module with other packages, named without {@code io.doudou}. */
    private ProjectModule owning(String... own) {
        var named = Stream.of(own).map(each -> "io.doudou." + each).toList();
        return new ProjectModule(name, named, modules, libraries);
    }

    /** This module, which may use these modules too. */
    private ProjectModule on(String... more) {
        var all = Stream.concat(modules.stream(), Stream.of(more)).toList();
        return new ProjectModule(name, packages, all, libraries);
    }

    /** This module, which may use these libraries. */
    private ProjectModule with(String... prefixes) {
        return new ProjectModule(name, packages, modules, List.of(prefixes));
    }
}
