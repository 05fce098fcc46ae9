package io.doudou.cli.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.finding.Shipment.Fact;
import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.ShippedSettings;
import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import javax.tools.ToolProvider;

/** Each hazard, in a small program that has it and in the nearest right ones. */
class HazardsTest {

    private static final String AT_RUN_TIME = "?";

    @TempDir private static Path folder;
    @TempDir private Path home;

    @BeforeAll
    static void compile() throws IOException {
        var classes = Files.createDirectory(folder.resolve("shared"));
        var arguments = new ArrayList<>(List.of("-proc:full", "-d", classes.toString()));
        for (var name : List.of("Programs", "Books", "Shelf", "Sales")) {
            try (var in =
                    HazardsTest.class.getResourceAsStream("/findings/" + name + ".java.txt")) {
                var source = folder.resolve(name + ".java");
                Files.write(source, Objects.requireNonNull(in).readAllBytes());
                arguments.add(source.toString());
            }
        }
        var output = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, output, output, arguments.toArray(String[]::new));
        assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
        for (var file : FileTree.files(classes.resolve("shop"))) {
            var name = String.valueOf(file.getFileName());
            if (!name.matches("(Books|Shelf|Sales).*")) {
                var own = Files.createDirectory(folder.resolve(name.replace(".class", "")));
                Files.move(file, own.resolve(name));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Plain          |                                          | open-methods
                    Plain          | ?                                        | open-methods
                    Plain          | GDD_LOGIN_API_KEYS_FILE=/keys            |
                    Plain          | GDD_LOGIN_DEFAULT=anyone                 |
                    Marked         |                                          |
                    Own            |                                          |
                    Front          |                                          | open-gateway
                    Front          | GDD_LOGIN_ISSUER=x                       |
                    Front          | GDD_LOGIN_ISSUER=x GDD_REGISTRY=consul   | foreign-routes
                    Front          | GDD_LOGIN_ISSUER=x GDD_REGISTRY=consul GDD_GATEWAY_SERVICES=books |
                    Front          | GDD_LOGIN_ISSUER=x GDD_REGISTRY=gossip GDD_MEM_KEY=k |
                    FrontWithBooks | GDD_LOGIN_API_KEYS=x                     | gateway-methods
                    FrontWithShelf | GDD_LOGIN_API_KEYS=x                     |
                    Plain          | GDD_LOGIN_ISSUER=x                       | any-user-writes
                    Plain          | GDD_LOGIN_ISSUER=x GDD_LOGIN_DEFAULT=nobody |
                    Plain          | GDD_LOGIN_ISSUER=x GDD_LOGIN_TENANT_CLAIM=org |
                    Asking         | GDD_LOGIN_ISSUER=x                       |
                    Filtered       | GDD_LOGIN_ISSUER=x                       |
                    Marked         | GDD_LOGIN_ISSUER=x                       |
                    Mock           | ?                                        | mock-examples
                    """)
    void methodsThatAdmitTooManyAreNamed(String program, String settings, String names)
            throws IOException {
        assertNames(program, settings, names);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Marked | GDD_MANAGE_ENABLE=true                                  | open-management
                    Marked | GDD_MANAGE_ENABLE=true GDD_HOST=127.0.0.1               | open-management
                    Marked | GDD_MANAGE_ENABLE=true GDD_HOST=::1 GDD_MANAGE_PORT=1   |
                    Marked | GDD_MANAGE_ENABLE=true GDD_MANAGE_PASS_FILE=/pass       |
                    Marked | GDD_MODE=micro                                          | open-registry
                    Marked | GDD_REGISTRY=consul,gossip                              | open-registry
                    Marked | GDD_REGISTRY=mdns                                       | open-registry
                    Marked | GDD_MODE=micro GDD_MEM_KEY=k GDD_MEM_ENCRYPTION=sent    | open-registry
                    Marked | GDD_MODE=micro GDD_MEM_KEY=k                            |
                    Marked | GDD_MODE=micro GDD_MEM_BIND=127.0.0.1                   |
                    Marked | GDD_MODE=micro GDD_REGISTRY=consul                      |
                    Marked | GDD_RATE_ADDRESS=5/s                                    | shared-limit
                    Marked | GDD_RATE_CALLER=5/s                                     | shared-limit
                    Users  |                                                         | shared-limit
                    Users  | GDD_HTTP_TRUSTED_PROXIES=10.0.0.0/8                     |
                    Users  | GDD_SYSTEM_GATEWAY_KEY=k                                |
                    Users  | ?                                                       |
                    Asking | GDD_RATE_CALLER=5/s GDD_LOGIN_ISSUER=x                  |
                    """)
    void openPortsAreNamed(String program, String settings, String names) throws IOException {
        assertNames(program, settings, names);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Stored          |                         | file-database
                    Stored          | GDD_DB_URL=jdbc:h2:shop |
                    Stored          | ?                       |
                    StoredElsewhere |                         |
                    Configured      |                         |
                    Direct          |                         | lost-events local-events
                    Direct          | GDD_BROKER=http         | lost-events
                    Direct          | MICRO_BROKER=kafka      |
                    Direct          | ?                       |
                    Bypassing       | GDD_BROKER=http         | lost-events
                    Safe            | GDD_BROKER=http         |
                    Safe            |                         | local-events
                    Queued          |                         | local-events
                    Tasks           |                         |
                    EachNode        | GDD_BROKER=kafka        | no-queue:sold
                    EachNode        | ?                       | no-queue:sold
                    Queued          | GDD_BROKER=kafka        |
                    NamedQueue      | GDD_BROKER=kafka        |
                    Live            | GDD_BROKER=kafka        |
                    Queued          | GDD_BROKER=rabbitmq     | unordered-key:sold
                    Keyless         | GDD_BROKER=rabbitmq     |
                    Elected         | ?                       | no-lease:report
                    Leased          | ?                       |
                    Nightly         | ?                       | cron-zone
                    Nightly         | TZ=Europe/Vienna        |
                    Zoned           | ?                       |
                    """)
    void lossesAreNamed(String program, String settings, String names) throws IOException {
        assertNames(program, settings, names);
    }

    @Test
    void aFindingSaysNoMoreThanIsKnown() throws IOException {
        assertThat(find("Plain", "").getFirst().harm())
                .isEqualTo(
                        "The settings have no authentication, so anyone who reaches the port may"
                                + " call Books.deleteBook, Books.getTitle.");
        assertThat(find("Plain", AT_RUN_TIME).getFirst().harm())
                .startsWith("It also starts without authentication, and then");
        assertThat(find("Filtered", "").getFirst().harm()).contains("unless a filter of yours");
        assertThat(find("Plain", AT_RUN_TIME, Fact.PACKED_WITH_LOGIN)).isEmpty();
    }

    @Test
    void anOpenRegistryOrConsoleLetsOthersPostEventsOnlyWithTheBrokerHttp() throws IOException {
        var open = "GDD_MODE=micro GDD_MANAGE_ENABLE=true GDD_BROKER=";

        assertThat(find("Queued", open + "http"))
                .hasSize(2)
                .allMatch(it -> it.harm().contains("post events"));
        assertThat(find("Queued", open + "kafka"))
                .hasSize(2)
                .noneMatch(it -> it.harm().contains("post events"));
    }

    @Test
    void protocolsAreNamedUnlessTheScriptOrASettingChoosesThem() throws IOException {
        assertThat(find("Marked", AT_RUN_TIME, Fact.RPC_LIBRARIES))
                .extracting(Finding::name)
                .containsExactly("all-protocols");
        assertThat(find("Marked", "GDD_PROTOCOLS=all", Fact.RPC_LIBRARIES)).isEmpty();
        assertThat(find("Marked", "", Fact.RPC_LIBRARIES, Fact.PRESET_PROTOCOLS)).isEmpty();
    }

    @Test
    void aNameAcceptsOneSubjectOrAllAndAMistypedOneIsReported() throws IOException {
        var queue = find("EachNode", AT_RUN_TIME).getFirst();
        var lease = find("Elected", AT_RUN_TIME).getFirst();
        Files.writeString(
                home.resolve(".env.example"),
                "\ufeffDOUDOU_ACCEPT=no-queue:seen, no-lease, cron-zones\r\n");
        Files.writeString(home.resolve(".env"), "DOUDOU_ACCEPT=no-queue\n");
        Files.writeString(home.resolve(".env.staging"), "DOUDOU_ACCEPT=no-queue:sold\n");

        var prod = Acceptance.of(new Environment(home, "prod"));
        var staging = Acceptance.of(new Environment(home, "staging"));

        assertThat(List.of(queue, lease)).filteredOn(prod::accepts).containsExactly(lease);
        assertThat(List.of(queue, lease)).allMatch(staging::accepts);
        assertThat(prod.mistakes())
                .singleElement()
                .asString()
                .startsWith("DOUDOU_ACCEPT in .env.example names cron-zones, which is none")
                .contains(" cron-zone");
    }

    @Test
    void theManualListsEveryHazard() throws IOException {
        var page = Files.readString(Path.of("../../docs/operate/checklist.md"));

        assertThat(
                        page.lines()
                                .filter(it -> it.matches("\\| `[\\w:-]+` .*"))
                                .map(it -> it.split("[`:]")[1]))
                .containsExactlyElementsOf(Hazard.all().stream().map(Hazard::label).toList());
    }

    private void assertNames(String program, String settings, String names) throws IOException {
        var found = find(program, Objects.requireNonNullElse(settings, ""));
        assertThat(String.join(" ", found.stream().map(Finding::name).toList()))
                .isEqualTo(Objects.requireNonNullElse(names, ""));
    }

    /**
     * @param settings those of the profile, separated by spaces
     */
    private List<Finding> find(String program, String settings, Fact... facts) throws IOException {
        var known = ShippedSettings.UNKNOWN;
        if (!settings.equals(AT_RUN_TIME)) {
            Files.writeString(home.resolve(".env.prod"), settings.replace(' ', '\n'));
            known = ShippedSettings.ofProfile(new Environment(home, "prod"));
        }
        var code = ShippedCode.read(List.of(folder.resolve(program), folder.resolve("shared")));
        var shipment = new Shipment(code, known, Set.of(facts));
        return Hazard.all().stream().flatMap(it -> it.find(shipment).stream()).toList();
    }
}
