package io.doudou.grpc;

import io.doudou.codec.ServiceShapes;
import io.doudou.option.Option;
import io.doudou.protobuf.Descriptors;
import io.doudou.protobuf.ServiceFile;
import io.doudou.protocol.Procedure;
import io.doudou.protocol.Served;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The services that tools expect of every gRPC server: {@code grpc.health.v1.Health} and {@code
 * grpc.reflection.v1.ServerReflection}, which is known as {@code v1alpha}, too. Thread-safe.
 */
final class GrpcServices {

    private static final List<String> REFLECTIONS =
            List.of("grpc.reflection.v1", "grpc.reflection.v1alpha");

    private final Served application;
    private final boolean isReflecting;
    private @Nullable Descriptors descriptors;

    GrpcServices(Served application) {
        this.application = application;
        this.isReflecting = application.settings().get(Option.flag("GDD_GRPC_REFLECTION", true));
    }

    /** The methods of these services by path. */
    Map<String, Procedure> procedures() {
        var health = new GrpcHealth(application, () -> descriptors().services());
        var all = new HashMap<String, Procedure>();
        add(all, "Health.Check", GrpcHealth.SHAPES, health::check);
        add(all, "Health.List", GrpcHealth.SHAPES, health::list);
        add(all, "Health.Watch", GrpcHealth.SHAPES, health::watch);
        if (isReflecting) {
            var reflection = new GrpcReflection(this::descriptors);
            for (var name : REFLECTIONS) {
                var shapes = GrpcReflection.shapes(name);
                add(all, GrpcReflection.METHOD, shapes, reflection::respond);
            }
        }
        return all;
    }

    private void add(
            Map<String, Procedure> all, String name, ServiceShapes shapes, Served.Own handler) {
        var path = "/" + shapes.packageName() + "." + name.replace('.', '/');
        all.put(path, application.own(name, shapes, handler));
    }

    /** Created at the first request for them, because most programs never get one. */
    private synchronized Descriptors descriptors() {
        var known = descriptors;
        if (known == null) {
            known = new Descriptors(serviceFiles());
            descriptors = known;
        }
        return known;
    }

    private List<ServiceFile> serviceFiles() {
        var all = new ArrayList<>(applicationFiles());
        var health = new ArrayList<ServiceFile.Method>();
        for (var name : GrpcHealth.SHAPES.procedures().keySet()) {
            health.add(new ServiceFile.Method(name, false, name.endsWith("Watch")));
        }
        all.add(new ServiceFile("Health", GrpcHealth.SHAPES, health));
        if (isReflecting) {
            var method = new ServiceFile.Method(GrpcReflection.METHOD, true, true);
            for (var name : REFLECTIONS) {
                var shapes = GrpcReflection.shapes(name);
                all.add(new ServiceFile("ServerReflection", shapes, List.of(method)));
            }
        }
        return all;
    }

    /** The services of the program, without methods that have no message descriptors. */
    private List<ServiceFile> applicationFiles() {
        record Interface(String name, ServiceShapes shapes) {}
        var byInterface = new LinkedHashMap<Interface, List<ServiceFile.Method>>();
        for (var procedure : application.procedures()) {
            if (procedure.shape().isPresent()) {
                var name = procedure.name();
                var of = new Interface(name.substring(0, name.indexOf('.')), procedure.shapes());
                var method =
                        new ServiceFile.Method(
                                name, procedure.takesStream(), procedure.givesStream());
                byInterface.computeIfAbsent(of, key -> new ArrayList<>()).add(method);
            }
        }
        var files = new ArrayList<ServiceFile>();
        byInterface.forEach(
                (of, methods) -> files.add(new ServiceFile(of.name(), of.shapes(), methods)));
        return files;
    }
}
