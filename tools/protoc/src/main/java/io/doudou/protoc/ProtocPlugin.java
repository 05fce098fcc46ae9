package io.doudou.protoc;

import com.google.protobuf.compiler.PluginProtos.CodeGeneratorRequest;

import java.io.IOException;

/**
 * The program that {@code protoc} calls for {@code --doudou_out}: it reads a request from its input
 * and writes the response to its output. Problems of a file are part of the response; {@code
 * protoc} prints them and fails.
 */
public final class ProtocPlugin {

    private ProtocPlugin() {}

    /**
     * Handles one request. Blocks.
     *
     * @throws IOException when input or output fail, or the input is not a request
     */
    public static void main(String[] arguments) throws IOException {
        try (var loader = new LoaderWithoutUnsafe()) {
            var respond =
                    loader.loadClass(ProtocPlugin.class.getName()).getDeclaredMethod("respond");
            respond.setAccessible(true);
            respond.invoke(null);
        } catch (ReflectiveOperationException failure) {
            throw new IOException("cannot handle the request of protoc", failure);
        }
    }

    static void respond() throws IOException {
        var request = CodeGeneratorRequest.parseFrom(System.in);

        Generation.respond(request, System.err::println).writeTo(System.out);
        System.out.flush();
    }
}
