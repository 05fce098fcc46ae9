package io.doudou.grpc;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonParts;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.GrpcCode;
import io.doudou.protobuf.Descriptors;
import io.doudou.protobuf.MessageForm;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The reflection service of gRPC ({@code grpc.reflection.v1.ServerReflection}, and the same under
 * its older name): returns the descriptors that {@code protoc} would make of a {@code .proto} file.
 * Thread-safe.
 */
final class GrpcReflection {

    static final String METHOD = "ServerReflection.ServerReflectionInfo";

    /** Requests for extensions, which exist in proto2 only. */
    private static final List<String> EXTENSIONS =
            List.of("fileContainingExtension", "allExtensionNumbersOfType");

    private final Supplier<Descriptors> descriptors;

    /**
     * @param descriptors created at the first request
     */
    GrpcReflection(Supplier<Descriptors> descriptors) {
        this.descriptors = descriptors;
    }

    /**
     * The message descriptors of ServerReflectionInfo. A oneof is declared as optional fields,
     * which have the same encoding.
     */
    static ServiceShapes shapes(String packageName) {
        return ServiceShapes.of(packageName)
                .record("ExtensionRequest")
                .field("containingType", Cardinality.ONE, FieldKind.STRING)
                .field("extensionNumber", Cardinality.ONE, FieldKind.INT32)
                .record("ServerReflectionRequest")
                .field("host", Cardinality.ONE, FieldKind.STRING)
                .at(3)
                .field("fileByFilename", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("fileContainingSymbol", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("fileContainingExtension", Cardinality.OPTIONAL, "ExtensionRequest")
                .field("allExtensionNumbersOfType", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("listServices", Cardinality.OPTIONAL, FieldKind.STRING)
                .record("FileDescriptorResponse")
                .field("fileDescriptorProto", Cardinality.MANY, FieldKind.BYTES)
                .record("ExtensionNumberResponse")
                .field("baseTypeName", Cardinality.ONE, FieldKind.STRING)
                .field("extensionNumber", Cardinality.MANY, FieldKind.INT32)
                .record("ServiceResponse")
                .field("name", Cardinality.ONE, FieldKind.STRING)
                .record("ListServiceResponse")
                .field("service", Cardinality.MANY, "ServiceResponse")
                .record("ErrorResponse")
                .field("errorCode", Cardinality.ONE, FieldKind.INT32)
                .field("errorMessage", Cardinality.ONE, FieldKind.STRING)
                .record("ServerReflectionResponse")
                .field("validHost", Cardinality.ONE, FieldKind.STRING)
                .field("originalRequest", Cardinality.OPTIONAL, "ServerReflectionRequest")
                .at(4)
                .field("fileDescriptorResponse", Cardinality.OPTIONAL, "FileDescriptorResponse")
                .field(
                        "allExtensionNumbersResponse",
                        Cardinality.OPTIONAL,
                        "ExtensionNumberResponse")
                .field("listServicesResponse", Cardinality.OPTIONAL, "ListServiceResponse")
                .field("errorResponse", Cardinality.OPTIONAL, "ErrorResponse")
                .procedure(
                        "ServerReflection.ServerReflectionInfo",
                        "ServerReflectionRequest",
                        "ServerReflectionResponse")
                .build();
    }

    /** Responds to each request with one message. */
    Source<byte[]> respond(Source<byte[]> requests) {
        return requests.map(this::respond);
    }

    private byte[] respond(byte[] request) {
        try {
            return JsonWriter.write(this::write, new Request(request));
        } catch (IllegalArgumentException broken) {
            throw MessageForm.malformed(broken);
        }
    }

    /** A request: one of several members is set, and contains a name. */
    private record Request(byte[] json, Map<String, byte[]> members) {

        Request(byte[] json) {
            this(json, JsonParts.ofObject(json));
        }

        boolean isSet(String name) {
            var member = members.get(name);
            return member != null && !JsonParts.isNull(member);
        }

        /** The text of a member; null when it is not set. */
        @Nullable String text(String name) {
            var text = members.get(name);
            return text == null || JsonParts.isNull(text) ? null : JsonParts.text(text);
        }
    }

    private void write(JsonWriter out, Request request) {
        out.beginObject();
        out.name("validHost");
        out.value(Objects.requireNonNullElse(request.text("host"), ""));
        out.name("originalRequest");
        out.raw(request.json);
        var file = request.text("fileByFilename");
        var symbol = request.text("fileContainingSymbol");
        if (file != null) {
            write(out, file, descriptors.get().fileNamed(file));
        } else if (symbol != null) {
            write(out, symbol, descriptors.get().fileOf(symbol));
        } else if (request.text("listServices") != null) {
            writeServices(out);
        } else if (EXTENSIONS.stream().anyMatch(request::isSet)) {
            writeError(out, GrpcCode.NOT_FOUND, "there are no extensions");
        } else {
            writeError(out, GrpcCode.UNIMPLEMENTED, "The request is empty.");
        }
        out.endObject();
    }

    private static void write(JsonWriter out, String name, byte @Nullable [] descriptor) {
        if (descriptor == null) {
            writeError(out, GrpcCode.NOT_FOUND, name);
            return;
        }
        out.name("fileDescriptorResponse");
        var encoded = Base64.getEncoder().encodeToString(descriptor);
        out.any(Map.of("fileDescriptorProto", List.of(encoded)));
    }

    private void writeServices(JsonWriter out) {
        out.name("listServicesResponse");
        var services = descriptors.get().services().stream().map(name -> Map.of("name", name));
        out.any(Map.of("service", services.toList()));
    }

    private static void writeError(JsonWriter out, GrpcCode code, String message) {
        out.name("errorResponse");
        out.beginObject();
        out.name("errorCode");
        out.value((long) code.number());
        out.name("errorMessage");
        out.value(message);
        out.endObject();
    }
}
