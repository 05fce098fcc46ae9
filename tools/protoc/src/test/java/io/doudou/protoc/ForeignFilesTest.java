package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.compiler.PluginProtos.CodeGeneratorRequest;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorResponse;

import io.doudou.app.Application;
import io.doudou.http.Access;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.stream.Source;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Files whose authors did not think of Java are served as they are. Each method returns its
 * request.
 */
@Tag("system")
class ForeignFilesTest {

    private static final Path FOREIGN = Path.of("src/test/resources/foreign");
    private static final String ROOM = "/v1/hotels/h/rooms/7";
    private static final List<String> WARNINGS = new ArrayList<>();

    @TempDir private static Path output;
    private static ClassLoader classes;
    private static Application server;

    @BeforeAll
    static void serve() throws Exception {
        classes = compiled(generate("defaults=0.3.0", Protoc.files(FOREIGN), WARNINGS), "new");
        server = Reflected.application(Map.of());
        for (var name :
                List.of(
                        "hotel.interface_.Rooms",
                        "hotel.interface_.Suites",
                        "hotel.interface_.Tents",
                        "proto.Desk_",
                        "bad.names.Calls",
                        "bad.routes.Items")) {
            server.serve(routes(name));
        }
        server.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aGetMethodMayHaveARequestWithoutFields() throws Exception {
        assertThat(send("POST", "/rooms/getcheapest", "{}")).isEqualTo("200 {}");
    }

    @Test
    void pathAndQueryFillTheRequest() throws Exception {
        assertThat(send("GET", "/v1/tents/1?poles=2", "")).isEqualTo("200 {'id':1,'poles':2}");
        assertThat(
                        send(
                                "GET",
                                ROOM
                                        + "?beds=2&quiet=true&tags=a&tags=b&next.name=x&name=other&guest.kind=1",
                                ""))
                .startsWith("200 {'name':'hotels/h/rooms/7','beds':2,'quiet':true,'tags':['a','b']")
                .contains("'next':{'name':'x'", "'kind':'default'");
        assertThat(send("GET", "/v1/any/beds/3", "")).contains("'beds':3");
        assertThat(send("GET", ROOM + "%2F8", "")).contains("rooms/7%2F8");
        assertThat(send("POST", "/v1/bells/1", "")).startsWith("204");
    }

    @Test
    void aQueryMayOmitFieldsAndUseTheNamesOfTheFile() throws Exception {
        assertThat(send("GET", "/v1/tents", ""))
                .isEqualTo("200 {'pageSize':0,'pageToken':'','siteIds':[],'order':'ANY'}");
        assertThat(send("GET", "/v1/tents?page_size=2&pageToken=a&site_ids=b&order=1", ""))
                .isEqualTo("200 {'pageSize':2,'pageToken':'a','siteIds':['b'],'order':'PRICE'}");
        assertThat(send("GET", "/v1/tents?page_size=2&pageSize=3", "")).startsWith("400");
    }

    @Test
    void aBodyMayBeOneFieldAndThePathWinsOverIt() throws Exception {
        assertThat(
                        send(
                                "PATCH",
                                ROOM + "?update_mask=quiet,bedCount&room.beds=9",
                                "{'name':'other','beds':2,'tags':['ä']}"))
                .startsWith(
                        "200 {'room':{'name':'hotels/h/rooms/7','beds':2,'quiet':false,'tags':['ä']")
                .endsWith("'updateMask':['quiet','bed_count']}");
        assertThat(send("PUT", "/v1/2/name", " 'Rose' ")).startsWith("200 {'name':'Rose','beds':2");
    }

    @Test
    void aCustomVerbChoosesTheMethodUnlessItsColonIsEscaped() throws Exception {
        assertThat(send("POST", ROOM + ":clean", "{'beds':1}"))
                .startsWith("200 {'name':'hotels/h/rooms/7','beds':1");
        assertThat(send("POST", ROOM + ":clean", "")).startsWith("200");
        assertThat(send("GET", "/v1/hotels/h:watch", "")).startsWith("200").contains("'hotels/h'");
        assertThat(send("POST", ROOM + "%3Aclean", "{}")).startsWith("405");
        assertThat(send("GET", ROOM + ":b", "")).contains("rooms/7:b");
    }

    @Test
    void badInputIsRefused() throws Exception {
        for (var query :
                List.of(
                        "beds=x",
                        "beds=1&beds=2",
                        "labels%5Ba%5D=b",
                        "next=1",
                        "next.".repeat(40) + "name=a")) {
            assertThat(send("GET", ROOM + "?" + query, "")).as(query).startsWith("400");
        }
        for (var body : List.of("'a','quiet':true", "{", " ", "[]", "[".repeat(5000))) {
            assertThat(send("PUT", "/v1/2/name", body)).as(body).startsWith("400");
            assertThat(send("PATCH", ROOM, body)).as(body).startsWith("400");
        }
    }

    @Test
    void theRoutesOfRulesHaveTheRightsOfTheirMethod() throws Exception {
        var own =
                routes("hotel.interface_.Rooms")
                        .list()
                        .getFirst()
                        .allowing(Access.NOBODY)
                        .asPublic();
        assertThat(Routes.of("hotel", getClass()).routeWithRules(own, "GET /a/*").list())
                .hasSize(2)
                .allMatch(each ->
                        each.isPublic()
                                && each.access().equals(own.access())
                                && each.name().equals(own.name()));
    }

    @Test
    void otherRulesGetAWarningAndTheirMethodsStay() throws Exception {
        var expected = FOREIGN.resolve("warnings.txt");
        if ("1".equals(System.getenv("UPDATE_GOLDEN"))) {
            Files.write(expected, WARNINGS);
        }
        assertThat(WARNINGS).isEqualTo(Files.readAllLines(expected));
        assertThat(routes("bad.routes.Items").shapes().get().procedures()).hasSize(10);
    }

    @Test
    void renamedTypesAndMethodsKeepTheirNamesOnTheWire() throws Exception {
        var shapes = routes("proto.Desk_").shapes().get();
        assertThat(shapes.packageName()).isEmpty();
        assertThat(shapes.procedures())
                .containsKeys("Desk.import", "Desk.Import", "Desk.Wait", "Desk.get_card");
        assertThat(classes.loadClass("proto.Desk_"))
                .hasPublicMethods("import_", "import__", "wait_");
        assertThat(classes.loadClass("proto.Card$Card_$_1st")).isRecord();
        assertThat(send("POST", "/wait", "{'class':'a','a\\n\\'b':'c'}"))
                .startsWith("200 {'class':'a','a\\n\\'b':'c','kind':'null'");
        try (var caller =
                Reflected.application(
                        Map.of("DESK", server.address().replaceFirst("http", "grpc")))) {
            var type = classes.loadClass("proto.record_");
            var builder = type.getMethod("builder").invoke(null);
            builder.getClass().getMethod("class_", String.class).invoke(builder, "a");
            var request = builder.getClass().getMethod("build").invoke(builder);
            var desk = classes.loadClass("proto.Desk_Client");
            var client =
                    desk.getMethod("of", ServiceClient.class).invoke(null, caller.client("desk"));
            assertThat(desk.getMethod("import_", type).invoke(client, request)).isEqualTo(request);
        }
    }

    @Test
    void anOptionGeneratesTheImportedTypesThatAreUsed() throws Exception {
        var response = generate("imports=generate", List.of("hotel.proto"), new ArrayList<>());
        assertThat(response.getFileList())
                .extracting(CodeGeneratorResponse.File::getName)
                .doesNotContain("proto/Desk_.java", "google/api/HttpRule.java");
        assertThat(compiled(response, "old").loadClass("proto.Kind").getEnumConstants())
                .extracting(Object::toString)
                .containsExactly("null_", "default_");
    }

    @Test
    void twoTypesWithOneJavaNameAreRefused(@TempDir Path folder) throws Exception {
        for (var name : List.of("a", "b")) {
            Files.writeString(
                    folder.resolve(name + ".proto"),
                    "syntax = 'proto3'; package "
                            + name
                            + "; option java_package = 'c';\nmessage M {}");
        }
        assertThat(Protoc.respond(folder, folder, Protoc.files(folder)).getError())
                .startsWith("b.proto:2:1: a.M and b.M would both be c.M");
    }

    @Test
    void anInternalFailureNamesFileAndLine() throws Exception {
        var files =
                Generation.link(
                        Protoc.descriptors(FOREIGN, output, List.of("homeless.proto"))
                                .getFileList());
        var message = files.values().iterator().next().getMessageTypes().getFirst();
        assertThatThrownBy(() ->
                        InternalFailure.at(
                                message,
                                () -> {
                                    throw new IllegalStateException("defect");
                                }))
                .hasMessageStartingWith("homeless.proto:3:1: ")
                .hasMessageContaining("defect");
    }

    private static CodeGeneratorResponse generate(
            String options, List<String> files, List<String> warnings) throws Exception {
        var request =
                CodeGeneratorRequest.newBuilder()
                        .setParameter(options)
                        .addAllFileToGenerate(files)
                        .addAllProtoFile(Protoc.descriptors(FOREIGN, output, files).getFileList());
        var response = Generation.respond(request.build(), warnings::add);
        assertThat(response.getError()).isEmpty();
        return response;
    }

    private static ClassLoader compiled(CodeGeneratorResponse response, String name)
            throws IOException {
        var folder = output.resolve(name);
        for (var file : response.getFileList()) {
            var path = folder.resolve(file.getName());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getContent());
        }
        return Compiled.of(folder, folder);
    }

    private static Routes routes(String name) throws Exception {
        var type = classes.loadClass(name);
        var echo =
                Proxy.newProxyInstance(
                        classes,
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            if (arguments == null) {
                                return null;
                            }
                            return method.getReturnType() == Source.class
                                    ? Source.of(List.of(arguments))
                                    : arguments[0];
                        });
        return (Routes) classes.loadClass(name + "Routes").getMethod("of", type).invoke(null, echo);
    }

    /** Returns status and body. Both bodies have single quotes in place of double ones. */
    private static String send(String verb, String path, String body) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(server.address() + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Content-Type", "application/json")
                        .method(verb, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        try (var client = HttpClient.newHttpClient()) {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body().replace('"', '\'');
        }
    }
}
