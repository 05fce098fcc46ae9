package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code svc http client} writes the interface of a service that has an OpenAPI document. */
@Tag("thorough")
class OpenApiClientCommandTest {

    private static final String DOCUMENT =
            """
            openapi: 3.1.0
            info: {title: Parcels, version: "1"}
            servers:
              - url: https://parcels.example/v2
            security: [{key: []}]
            components:
              securitySchemes: {key: {type: apiKey, in: header, name: X-Api-Key}}
            paths:
              /parcels/{id}:
                get:
                  tags: [parcel]
                  operationId: getParcel
                  parameters:
                    - {name: id, in: path, required: true, schema: {type: string}}
                  responses:
                    "200":
                      content: {application/json: {schema: {type: [integer, "null"]}}}
                trace:
                  responses: {"200": {description: There is one.}}
            """;

    private static final String SERVICE =
            "service/src/main/java/shop/service/client/ParcelService.java";

    @TempDir private Path folder;
    private Path project;
    private int status;
    @AutoClose private AutoCloseable server = () -> {};

    @BeforeEach
    void aProjectWithADocument() throws IOException {
        doudou(folder, "svc", "init", "shop");
        project = folder.resolve("shop");
        write("my parcels.yaml", DOCUMENT);
    }

    @Test
    void theInterfaceIsWrittenAndTheNextStepsAreShown() throws IOException {
        var printed = client("my parcels.yaml");
        assertThat(printed)
                .contains("  wrote " + SERVICE + "\n")
                .contains("  ParcelServiceClient.of(application.client(\"client\"))")
                .contains("  CLIENT=https://parcels.example\n")
                .contains(
                        "my parcels.yaml: paths./parcels/{id}.trace is left out: the verb is not"
                                + " supported");
        assertThat(read(SERVICE)).contains("@Nullable Long getParcel(");
    }

    @Test
    void theSameDocumentAgainTouchesNothing() {
        client("my parcels.yaml");
        assertThat(client("my parcels.yaml")).contains("  kept  " + SERVICE + " (up to date)\n");
    }

    @Test
    void aChangedDocumentTouchesWhatChangedAndSaysWhatBreaksCallers() throws IOException {
        client("my parcels.yaml");
        var changed =
                DOCUMENT.replace("schema: {type: string}}", "schema: {type: integer}}")
                        .replace("[integer, \"null\"]", "string");
        write("my parcels.yaml", changed);

        var checked = client("my parcels.yaml", "--check");

        assertThat(status).isEqualTo(1);
        assertThat(checked)
                .contains("ParcelService.getParcel is String now, and was long")
                .contains("ParcelService.getParcel takes (long id) now, and took (String id)")
                .doesNotContain("wrote");
        client("my parcels.yaml");
        assertThat(status).isZero();
        assertThat(client("my parcels.yaml", "--check")).doesNotContain("callers");
        assertThat(status).isZero();
    }

    @Test
    void aMovedPathFailsTheCheck() throws IOException {
        client("my parcels.yaml");
        write("my parcels.yaml", DOCUMENT.replace("  /parcels/", "  /boxes/"));

        assertThat(client("my parcels.yaml", "--check"))
                .contains("changed on the wire: ParcelService.getParcel", "/boxes/")
                .doesNotContain("callers");
        assertThat(status).isEqualTo(1);
    }

    @Test
    void aRecordThatTheDocumentNoLongerHasIsDeleted() throws IOException {
        var pets =
                """
                openapi: 3.0.3
                paths:
                  /pets: {get: {tags: [pet], responses: {"200": {content: {application/json: {schema:
                    {oneOf: [{$ref: "#/components/schemas/Cat"}, {$ref: "#/components/schemas/Dog"},
                      {$ref: "#/components/schemas/Fish"}]}}}}}}}
                components:
                  schemas:
                    Cat: {properties: {lives: {type: integer}}}
                    Dog: {properties: {bowl: {type: integer}}}
                    Fish: {properties: {water: {type: integer}}}
                """;
        var client = project.resolve(SERVICE).getParent();
        write("pets.yaml", pets);
        client("my parcels.yaml");
        client("pets.yaml");
        Files.writeString(
                client.resolve("Mine.java"), "package shop.service.client; class Mine {}");
        write(
                "pets.yaml",
                pets.replace("{$ref: \"#/components/schemas/Dog\"},", "")
                        .replace("water: {type: integer}", "water: {type: string}"));

        assertThat(client("pets.yaml", "--check")).contains("Dog is gone");
        assertThat(client.resolve("Dog.java")).exists();
        assertThat(client("pets.yaml"))
                .contains("/Cat.java (up to date)")
                .containsPattern("wrote .*/Fish.java")
                .containsPattern("deleted .*/Dog.java");
        assertThat(client("pets.yaml", "--check")).doesNotContain("gone");

        assertThat(status).isZero();
        assertThat(client.resolve("Dog.java")).doesNotExist();
        assertThat(client.resolve("Mine.java")).exists();
        assertThat(project.resolve(SERVICE)).exists();
    }

    @Test
    void aClassOfTheProjectWithTheSameNameIsNotWrittenOver() throws IOException {
        var own = project.resolve(SERVICE);
        Files.createDirectories(own.getParent());
        Files.writeString(own, "package shop.service.client; interface ParcelService {}");

        assertThat(client("my parcels.yaml"))
                .contains("these classes are yours")
                .contains("choose another package with -p")
                .contains(SERVICE);

        assertThat(status).isEqualTo(1);
        assertThat(own).hasContent("package shop.service.client; interface ParcelService {}");
        client("my parcels.yaml", "-p", "shop.parcels");
        assertThat(status).isZero();
    }

    @Test
    void typesOfAnotherDocumentAreNotWrittenOver() throws IOException {
        client("my parcels.yaml");
        var first = read(SERVICE);
        write("other.yaml", DOCUMENT.replace("getParcel", "track"));

        assertThat(client("other.yaml"))
                .contains("these types are of another document")
                .contains("choose another package with -p", "--replace")
                .contains(SERVICE + " is from my parcels.yaml");

        assertThat(status).isEqualTo(1);
        assertThat(project.resolve(SERVICE)).hasContent(first);
        client("other.yaml", "-p", "shop.other");
        assertThat(status).isZero();
    }

    @Test
    void aRenamedDocumentReplacesAllTypesOfItsOldName() throws IOException {
        var box = DOCUMENT.replace("{type: [integer, \"null\"]}", "{$ref: box.yaml}");
        write("box.yaml", "properties: {width: {type: integer}}");
        write("old.yaml", box);
        client("old.yaml");

        assertThat(client("my parcels.yaml", "--check")).contains("ParcelService.getParcel is");
        assertThat(client("my parcels.yaml", "--replace"))
                .contains("  wrote " + SERVICE, "Box is gone")
                .containsPattern("deleted .*/Box.java");
        assertThat(status).isZero();
    }

    @Test
    void documentsOutsideTheProjectWithTheSameFileNameDifferByTheirTitles() throws IOException {
        var letters = DOCUMENT.replace("Parcels", "Letters").replace("[parcel]", "[letter]");
        Files.writeString(Files.createDirectory(folder.resolve("a")).resolve("api.yaml"), DOCUMENT);
        Files.writeString(Files.createDirectory(folder.resolve("b")).resolve("api.yaml"), letters);
        client("../a/api.yaml");

        assertThat(client("../b/api.yaml"))
                .contains("LetterService.java")
                .doesNotContain("deleted");
        assertThat(project.resolve(SERVICE)).content().contains("from api.yaml (Parcels)\n");
    }

    @Test
    void filesWithTheFirstLineOfEarlierVersionsBelongToTheirDocument() throws IOException {
        Files.writeString(folder.resolve("api.yaml"), DOCUMENT);
        client("../api.yaml");
        var file = project.resolve(SERVICE);
        Files.writeString(file, Files.readString(file).replace("api.yaml (Parcels)", "api.yaml"));

        client("../api.yaml");

        assertThat(status).isZero();
    }

    @Test
    void aNewKeyInTheAddressMeansTheSameDocumentAndAnotherGroupDoesNot() throws IOException {
        var address = serve(Map.of("/docs", DOCUMENT)) + "/docs?group=";
        client(address + "a&api_key=1&sig=1");

        assertThat(client(address + "a&api_key=2&sig=2"))
                .contains("  kept  " + SERVICE)
                .doesNotContain("wrote");
        assertThat(client(address + "b&api_key=2")).contains("these types are of another document");
    }

    @Test
    void withoutAFileTheOnlyDocumentOfGoDoudouIsRead() throws IOException {
        assertThat(doudou(project, "svc", "http", "client"))
                .contains("there is no *_openapi3.json in " + project, "-f");
        assertThat(status).isEqualTo(2);

        write("parcelsvc_openapi3.json", DOCUMENT);
        assertThat(doudou(project, "svc", "http", "client")).contains("  wrote " + SERVICE);
        assertThat(doudou(project.resolve("service"), "svc", "http", "client"))
                .contains("  kept  " + SERVICE);

        write("usersvc_openapi3.json", DOCUMENT);
        assertThat(doudou(project, "svc", "http", "client"))
                .contains("choose one with -f", "parcelsvc_openapi3.json", "usersvc_openapi3.json");
        assertThat(status).isEqualTo(2);
    }

    @Test
    void settingsHaveTheNamesThatProgramsRead() throws IOException {
        assertThat(client("my parcels.yaml", "-e", "my-api"))
                .contains("application.client(\"my-api\")")
                .contains("  MY_API=https://parcels.example\n", "  MY_API_LOGIN=header");
        assertThat(project.resolve(".env.example"))
                .content()
                .endsWith("MY_API=https://parcels.example\n# MY_API_LOGIN=header X-Api-Key KEY\n");
    }

    @Test
    void aDocumentIsReadFromItsServerWithTheFilesBesideIt() throws IOException {

        var files =
                Map.of(
                        "/docs/parcels.yaml",
                        DOCUMENT.replace("https://parcels.example/v2", "/v2")
                                .replace(
                                        "[integer, \"null\"]}", "array, items: {$ref: size.yaml}}"),
                        "/docs/size.yaml",
                        "type: object\nproperties: {width: {type: integer}}\n");
        var address = serve(files);
        var document = address + "/docs/parcels.yaml?key=s3cret";
        var options = new String[] {"-p", "post.parcels", "-e", "postal"};
        assertThat(client(document, options))
                .contains("application.client(\"postal\")")
                .contains("  POSTAL=" + address + "\n")
                .doesNotContain("s3cret");
        var written = project.resolve("service/src/main/java/post/parcels");
        assertThat(written.resolve("Size.java")).exists();
        assertThat(Files.readString(written.resolve("ParcelService.java")))
                .contains("from " + address + "/docs/parcels.yaml?")
                .contains("@Path(\"/v2\")")
                .doesNotContain("s3cret");
        assertThat(client(document, options)).doesNotContain("wrote");
        assertThat(client(address + "/none.yaml"))
                .contains(address + "/none.yaml responds with status 404");
    }

    /** Starts a server with these files by their paths, and returns its address. */
    private String serve(Map<String, String> files) throws IOException {
        var started =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        started.createContext("/", exchange -> respond(exchange, files));
        started.start();
        server = () -> started.stop(0);
        return "http://127.0.0.1:" + started.getAddress().getPort();
    }

    private static void respond(HttpExchange exchange, Map<String, String> files)
            throws IOException {
        try (exchange) {
            var content =
                    files.getOrDefault(exchange.getRequestURI().getPath(), "").getBytes(UTF_8);
            exchange.sendResponseHeaders(
                    content.length == 0 ? 404 : 200, content.length == 0 ? -1 : content.length);
            exchange.getResponseBody().write(content);
        }
    }

    @Test
    void addressAndLoginSettingsAreAddedToEnvExample() throws IOException {
        client("my parcels.yaml", "-e", "parcels");
        assertThat(read(".env.example"))
                .endsWith(
                        "PARCELS=https://parcels.example\n# PARCELS_LOGIN=header X-Api-Key KEY\n");
    }

    @Test
    void otherServersOfTheDocumentHaveSettingsOfTheirOwn() throws IOException {
        var photos =
                DOCUMENT.replace(
                        "    get:\n",
                        "    get:\n"
                            + "      servers: [{url: \"https://photos.parcels.example/v2\"}]\n");
        client("my parcels.yaml", "-e", "parcels");
        write("my parcels.yaml", photos);
        assertThat(client("my parcels.yaml", "-e", "parcels"))
                .contains("  PARCELS_PHOTOS=https://photos.parcels.example\n");
        assertThat(read(".env.example"))
                .endsWith(
                        """
                        PARCELS=https://parcels.example
                        # PARCELS_LOGIN=header X-Api-Key KEY
                        PARCELS_PHOTOS=https://photos.parcels.example
                        # PARCELS_PHOTOS_LOGIN=header X-Api-Key KEY
                        """);
    }

    @Test
    void aClientOfAnEarlierReleaseKeepsItsTypesUntilItIsUpgraded() throws IOException {
        write(
                "my parcels.yaml",
                DOCUMENT.replace("type: [integer, \"null\"]", "type: string, format: date-time"));
        client("my parcels.yaml");
        write(
                SERVICE,
                read(SERVICE)
                        .replaceAll(".*ExactNumbers.*\n", "")
                        .replace("io.doudou.time.DateTime", "java.time.Instant")
                        .replace("DateTime", "Instant"));

        assertThat(client("my parcels.yaml", "--check")).contains("--upgrade");
        assertThat(status).isZero();
        client("my parcels.yaml");
        assertThat(read(SERVICE)).contains("Instant getParcel(").doesNotContain("ExactNumbers");

        assertThat(client("my parcels.yaml", "--upgrade"))
                .contains("is DateTime now, and was Instant");
        assertThat(client("my parcels.yaml")).doesNotContain("--upgrade");
    }

    @Test
    void aNewProjectDoesNotReplaceTheDocumentThatItIsMadeFrom() throws IOException {
        var pets = Files.createDirectory(folder.resolve("pets"));
        var document =
                Files.writeString(
                        pets.resolve("openapi.json"),
                        "{\"openapi\":\"3.0.3\",\"paths\":{\"/a\":{\"get\":{\"responses\":{\"204\":{}}}}}}");
        var own = Files.readString(document);

        assertThat(doudou(pets, "svc", "init", "--from", "openapi.json"))
                .contains("would be replaced");
        assertThat(status).isOne();
        assertThat(document).hasContent(own);
        assertThat(pets.resolve("pom.xml")).doesNotExist();
    }

    @Test
    void aServiceThatIsOnlyCalledNeedsNoImplementation() {
        client("my parcels.yaml");
        assertThat(doudou(project, "svc", "http")).contains("every method is implemented");
    }

    @Test
    void aProjectOfADocumentRespondsWithExamplesAtOnce() throws IOException {
        var printed = mock("my parcels.yaml");
        assertThat(printed)
                .contains("  added getParcel to src/main/java/mock/ParcelServiceImpl.java");
        var mock = project.resolve("mock/src/main/java/mock");
        assertThat(Files.readString(mock.resolve("ParcelServiceImpl.java")))
                .contains("public @Nullable Long getParcel(String id) {\n        return 1L;");
        assertThat(Files.readString(mock.resolve("Main.java")))
                .contains(
                        ".serve(ParcelServiceRoutes.of(new"
                                + " ParcelServiceImpl()).withExamplesOnPrefer())");
        assertThat(read("mock/.env"))
                .contains(
                        "\nGDD_LOGIN_API_KEY_IN=header X-Api-Key\n"
                                + "GDD_LOGIN_API_KEYS=example:example-key\n");
        assertThat(read("mock/Dockerfile"))
                .contains("\nENV GDD_LOGIN_API_KEY_IN=\"header X-Api-Key\"\nEXPOSE ");
    }

    @Test
    void callersLogInWithAnExampleInEveryWayOfTheDocument() throws IOException {
        write(
                "logins.yaml",
                """
                openapi: 3.0.3
                security: [{token: []}, {name: []}, {session: []}]
                paths: {/cars: {get: {responses: {"204": {description: None.}}}}}
                components:
                  securitySchemes:
                    token: {type: oauth2, flows: {implicit: {}}}
                    name: {type: http, scheme: basic}
                    session: {type: apiKey, in: cookie, name: session}
                """);
        mock("logins.yaml");
        assertThat(read("mock/.env"))
                .contains("\nGDD_LOGIN_API_KEY_IN=bearer, cookie session\n")
                .contains("\nGDD_LOGIN_PASSWORDS=example:example-key\n");
        assertThat(read("mock/Dockerfile")).doesNotContain("example-key");
    }

    @Test
    void whatCallersCreateChangeAndDeleteIsRemembered() throws IOException {
        write(
                "cars.yaml",
                """
                openapi: 3.0.3
                paths:
                  /cars:
                    get:
                      operationId: getCars
                      responses: {"200": {content: {application/json: {schema:
                        {type: object, required: [cars], properties:
                          {cars: {type: array, items: {$ref: "#/components/schemas/Car"}}}}}}}}
                    post:
                      operationId: addCar
                      requestBody: {required: true, content: {application/json: {schema:
                        {$ref: "#/components/schemas/NewCar"}}}}
                      responses: {"201": {content: {application/json: {schema:
                        {$ref: "#/components/schemas/CarResult"}}}}}
                  /cars/{carId}:
                    parameters:
                      - {name: carId, in: path, required: true, schema: {type: integer}}
                    get:
                      operationId: getCar
                      responses: {"200": {content: {application/json: {schema:
                        {$ref: "#/components/schemas/CarResult"}}}}}
                    delete: {operationId: deleteCar, responses: {"204": {description: Gone.}}}
                    patch:
                      operationId: changeCar
                      requestBody: {required: true, content: {application/json: {schema:
                        {$ref: "#/components/schemas/NewCar"}}}}
                      responses: {"200": {content: {application/json: {schema:
                        {$ref: "#/components/schemas/CarResult"}}}}}
                components:
                  schemas:
                    NewCar: {type: object, properties: {colour: {type: string}}}
                    Car:
                      type: object
                      required: [id, colour]
                      properties: {id: {type: integer}, colour: {type: string}}
                    CarResult:
                      type: object
                      required: [car]
                      properties: {car: {$ref: "#/components/schemas/Car"}}
                """);
        mock("cars.yaml");
        assertThat(read("mock/src/main/java/mock/CarsServiceImpl.java"))
                .contains("ExampleStore<Long, Car> cars =\n")
                .contains("new ExampleStore<>(1L, id -> new Car(id, \"example colour\"))")
                .contains("return new GetCarsResult(cars.all());")
                .contains("Objects.requireNonNullElse(newCar.colour(), \"example colour\")")
                .contains("return new CarResult(cars.get(carId));")
                .contains("cars.remove(carId);")
                .contains("cars.change(")
                .contains("newCar.colour() != null ? newCar.colour() : old.colour()");
    }

    @Test
    void aPathVariableMayBeNamedAfterItsResource() throws IOException {
        write(
                "shop.yaml",
                """
                openapi: 3.0.3
                paths:
                  /customers/{customer}:
                    parameters: [{name: customer, in: path, required: true, schema: {type: string}}]
                    get:
                      responses: {"200": {content: {application/json: {schema: {anyOf:
                        [{$ref: "#/components/schemas/customer"}, {$ref: "#/components/schemas/gone"}]}}}}}
                    post:
                      requestBody: {content: {application/x-www-form-urlencoded: {schema:
                        {type: object, properties: {email: {type: string}}}}}}
                      responses: {"200": {content: {application/json: {schema:
                        {$ref: "#/components/schemas/customer"}}}}}
                    delete: {responses: {"204": {description: Gone.}}}
                  /customers/{customer}/remind:
                    parameters: [{name: customer, in: path, required: true, schema: {type: string}}]
                    post: {responses: {"204": {description: Reminded.}}}
                  /notes:
                    get:
                      responses: {"200": {content: {application/json: {schema: {oneOf:
                        [{type: array, items: {type: string}}, {$ref: "#/components/schemas/gone"}]}}}}}
                components:
                  schemas:
                    customer: {type: object, required: [id, source], properties: {id: {type: string},
                      email: {type: string}, source: {oneOf: [{type: string}, {type: integer}]}}}
                    gone: {type: object, required: [deleted], properties: {deleted: {type: boolean}}}
                """);
        mock("shop.yaml");
        var folder = project.resolve("mock/src/main/java/mock");
        assertThat(Files.readString(folder.resolve("CustomersServiceImpl.java")))
                .contains("id -> new Customer(id, \"ada@example.com\", \"example source\")")
                .contains("return customers.get(customer);")
                .contains("customers.upsert(")
                .contains("email != null ? email : old.email()")
                .doesNotContain("  customers.get")
                .contains("customers.remove(customer);");
        assertThat(Files.readString(folder.resolve("NotesServiceImpl.java")))
                .contains("public List<String> getNotes()");
    }

    @Test
    void examplesOfTheDocumentAreTheResponses() throws IOException {
        write(
                "cars.yaml",
                """
                openapi: 3.0.3
                paths:
                  /cars:
                    get:
                      tags: [car]
                      operationId: cars
                      responses:
                        "200":
                          content:
                            application/json:
                              schema: {type: array, items: {$ref: "#/components/schemas/Car"}}
                              example: [{id: 12, colour: mauve, "seats": 99}]
                components:
                  schemas:
                    Car:
                      type: object
                      required: [id, colour, seats]
                      properties:
                        id: {type: integer, format: int64}
                        colour: {type: string, maxLength: 9}
                        seats: {type: integer, format: int32, maximum: 7}
                        maker: {type: string, example: "Daimler \\"1900\\""}
                """);
        mock("cars.yaml");
        assertThat(read("mock/src/main/java/mock/CarServiceImpl.java"))
                .contains("new Car(12L, \"mauve\", 1, null)");
        assertThat(read("mock/src/main/java/mock/Car.java")).contains("Daimler \\\"1900\\\"");
    }

    @Test
    void picturesAndEventsHaveExamplesToo() throws IOException {
        write(
                "cars.yaml",
                """
                openapi: 3.0.3
                paths:
                  /cars/picture:
                    get:
                      tags: [car]
                      responses: {"200": {content: {image/png: {schema: {type: string, format: binary}}}}}
                  /cars/events:
                    get:
                      tags: [car]
                      responses: {"200": {content: {application/x-ndjson: {schema: {type: integer}}}}}
                """);
        mock("cars.yaml");
        assertThat(read("mock/src/main/java/mock/CarServiceImpl.java"))
                .contains("return new ByteArrayInputStream(\"An example.\".getBytes(")
                .contains("return Source.of(List.of(1L));");
    }

    @Test
    void anInvalidOrMissingDocumentIsReported() throws IOException {
        write("notes.txt", "Call the office.");
        assertThat(client("notes.txt"))
                .contains("notes.txt is no OpenAPI document: it has no paths");
        assertThat(status).isEqualTo(1);
        assertThat(client("none.yaml"))
                .contains("there is no file " + project.resolve("none.yaml"));
    }

    @Test
    void aClientFromBeforeSchemasWereMergedKeepsItsTypesUntilItIsUpgraded() throws IOException {
        var schema =
                "required: [data], allOf: [{properties: {data: {properties: {%s}}}}, {properties:"
                        + " {data: {properties: {weight: {}}}}}]";
        var document = DOCUMENT.replace("type: [integer, \"null\"]", schema);
        write("my parcels.yaml", document.replace("%s", ""));
        client("my parcels.yaml");
        var earlier = read(SERVICE).replaceFirst("// Has the types.*\n", "");
        write(SERVICE, earlier);
        assertThat(client("my parcels.yaml")).doesNotContain("--upgrade");
        write("my parcels.yaml", document.replace("%s", "colour: {}"));

        assertThat(client("my parcels.yaml")).contains("--upgrade", "properties at");
        assertThat(read(SERVICE)).isEqualTo(earlier);

        client("my parcels.yaml", "--upgrade");
        assertThat(client("my parcels.yaml")).doesNotContain("--upgrade");
        assertThat(read(SERVICE)).contains("Object colour", "Object weight");
    }

    @Test
    void aDocumentOfWhichNothingCanBeCalledSaysWhy() throws IOException {
        write(
                "calls.yaml",
                "openapi: 3.0.3\npaths: {/a: {trace: {responses: {'204': {description: None.}}}}}");
        assertThat(client("calls.yaml"))
                .contains("the document has no operations", "/a.trace is left out: the verb");
        assertThat(mock("calls.yaml")).contains("the document has no operations");
        write(
                "calls.yaml",
                "openapi: 3.1.0\n"
                        + "webhooks: {pet.new: {post: {responses: {'204': {description: Ok.}}}}}");
        assertThat(client("calls.yaml")).contains("calls.yaml has only webhooks");
        assertThat(status).isEqualTo(1);
        mock("calls.yaml");
        assertThat(read("mock/src/main/java/mock/PetNewService.java"))
                .contains("@Post(\"/pet.new\")");
    }

    private void write(String path, String text) throws IOException {
        Files.writeString(project.resolve(path), text);
    }

    private String read(String path) throws IOException {
        return Files.readString(project.resolve(path));
    }

    private String client(String document, String... options) {
        var arguments = new ArrayList<>(List.of("svc", "http", "client", "-f", document));
        arguments.addAll(List.of(options));
        return doudou(project, arguments.toArray(String[]::new));
    }

    private String mock(String document) {
        return doudou(project, "svc", "init", "mock", "--from", document);
    }

    private String doudou(Path in, String... arguments) {
        var run = CommandRun.of(new ProjectShell(), in, arguments);
        status = run.status();
        return run.output();
    }
}
