package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.comparison.Changes;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The compiler compares the sources with the contract that was released. */
@Tag("thorough")
class ContractTest {

    private static final String IMPORTS =
            "package shop; import io.doudou.service.*; import java.util.*; import"
                    + " jakarta.validation.constraints.*; ";

    private static final String SERVICE =
            """
            @Service public interface Orders {
              record Order(
                  long cents,
                  @Max(9) int count, State state) {}
              enum State { NEW,
                  PAID }
              void postOrder(Order order);
              @Get("/users/{name}") String user(String name,
                  @Default("20") int size);
            }
            """;

    private static final String TOPICS =
            "public interface Events { @Topic(\"placed\") void placed(Orders.Order event); }";

    @TempDir private Path module;
    private Path output;

    @BeforeEach
    void writeSources() throws IOException {
        Files.createDirectories(module.resolve("java/shop"));
        Files.createDirectories(module.resolve("resources"));
        write("Orders", SERVICE);
        clean();
    }

    @Test
    void aRenameIsRefusedOnceAtItsLineWithTheTextToPaste() throws IOException {
        write("Events", TOPICS);
        release();
        write("Orders", SERVICE.replace("cents", "amount"));

        assertThat(compile().problems())
                .containsExactly(
                        "Orders.java:3 Order.cents was removed, and amount is new; running callers"
                            + " and waiting events still use the old form. If it was renamed, keep"
                            + " the name on the wire with @JsonName(\"cents\"). To change it all"
                            + " the same, run: doudou svc contract --accept Order.cents");
    }

    @Test
    void aReplacementThatAnEarlierReleaseAcceptedAsARenameStaysAccepted() throws IOException {
        release();
        write("Orders", SERVICE.replace("cents", "amount"));
        compile("-Adoudou.contract=off", "-proc:only");

        var breaks = Changes.of(Contract.read(file()), sections(), LocalDate.EPOCH).refused();

        assertThat(breaks)
                .singleElement()
                .matches(it -> it.isAmong(List.of("Order.cents was renamed to amount")))
                .matches(it -> !it.isAmong(List.of("Order.cents was renamed to total")));
    }

    @Test
    void onlySimilarNamesAreTakenForARename() throws IOException {
        var source = "@Service public interface Orders { record Info(%s) {} Info getInfo(); }";
        write("Orders", source.formatted("long memory, long total"));
        release();
        write("Orders", source.formatted("long totalCount, long unread"));

        assertThat(String.join("\n", compile("-proc:only").problems()))
                .contains("Info.total was renamed to totalCount", "Info.memory was removed")
                .doesNotContain("Info.memory was renamed");
    }

    @ParameterizedTest
    @CsvSource({
        "long, String, true, 0",
        "long, String, false, 1",
        "String, long, true, 1",
        "Optional<Long>, String, true, 1"
    })
    void aQueryParameterMayBecomeAStringWhereOnlyHttpCarriesIt(
            String from, String to, boolean isHttpOnly, int errors) throws IOException {
        var source = "@Service public interface Orders { int getCount(%s since); }";
        write("Orders", source.formatted(from));
        var protocols = isHttpOnly ? "$0\nprotocols http" : "$0";
        Files.writeString(file(), release().replaceFirst("(?m)^.*format \\d+$", protocols));
        write("Orders", source.formatted(to));

        assertThat(compile("-proc:only").errors()).hasSize(errors);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Map<Integer | Map<String | changed from map-by-int<uri> to map<uri>
                    YearMonth   | LocalDate  | changed from list<year-month> to list<local-date>
                    NEW, PAID   | NEW        | PAID
                    """)
    void keysMonthsAndUrisAreInTheContract(String from, String to, String problem)
            throws IOException {
        var source =
                """
                @Service public interface Orders {
                  enum State { NEW, PAID }
                  record Order(Map<Integer, java.net.URI> links, Map<State, Long> counts,
                      Collection<java.time.YearMonth> months) {}
                  void postOrder(Order order);
                }
                """;
        write("Orders", source);
        release();
        var harmless = source.replace("State", "Stage").replace("Collection", "List");
        write("Orders", harmless.replace(from, to));

        assertThat(compile("-proc:only").problems()).singleElement().asString().contains(problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    int count   | long count           | 4 Order.count changed from int to long; running subscribers
                    @Max(9)     | @Max(5)              | 4 Order.count changed its limits from max:9 to max:5; the new
                    long cents, | long cents, int fee, | 3 Order.fee is new and required
                    long cents, | ''                   | 2 Order.cents was removed
                    long cents  | OptionalLong cents   | 3 Order.cents may now be null
                    PAID        | VOID, PAID           | 6 State.VOID is new
                    int size    | int pageSize         | 9 user.size was renamed to pageSize
                    "20"        | "50"                 | 9 user.size changed its default from 20 to 50
                    postOrder   | postSale             | 7 Orders.postOrder was removed or renamed
                    user(       | find(                | 8 Orders.user changed its procedure
                    /users/     | /people/             | 8 Orders.user changed its route
                    @Service    | @Service("sales")    | 1 orders was renamed to sales
                    """)
    void aBreakIsAnErrorAtItsLine(String old, String now, String error) throws IOException {
        write("Events", TOPICS);
        release();
        write("Orders", SERVICE.replace(old, now));

        assertThat(compile().errors())
                .singleElement()
                .asString()
                .startsWith("Orders.java:" + error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    long cents  | @JsonName("cents") long amount
                    int size    | @Query("size") int limit
                    \\bOrder\\b | Sale
                    Order order | Order sale
                    long cents  | Optional<String> note, @Default("1") int fee, long cents
                    void post   | int getCount(); void post
                    void post   | int getUsersCount(); void post
                    int count   | long count
                    PAID        | VOID, PAID
                    """)
    void aHarmlessChangePassesWithoutAWord(String old, String now) throws IOException {
        release();
        write("Orders", SERVICE.replaceAll(old, now));

        assertThat(compile().problems()).isEmpty();
    }

    @Test
    void theBreaksOfNamesakesInTwoServicesHaveTwoNamesFromTheSecondFormatOn() throws IOException {
        var service =
                "@Service interface %1$s { record Item(int n, int of%1$s) {}"
                        + " @Get(\"/%1$s\") Item find(int id); }";
        var names = List.of("Orders", "Sales");
        for (var name : names) {
            write(name, service.formatted(name));
        }
        var released = Contract.parse(release());
        for (var name : names) {
            write(name, service.formatted(name).replaceAll("int (n|id)", "String $1"));
        }

        assertThat(waivers())
                .containsExactlyInAnyOrder(
                        "Orders.find.id", "Sales.find.id", "Orders.Item.n", "Sales.Item.n");

        Files.writeString(file(), released.inFormat(Contract.FIRST_FORMAT).text());
        clean();
        assertThat(waivers()).containsExactlyInAnyOrder("find.id", "Item.n");
    }

    private List<String> waivers() throws IOException {
        return compile("-proc:only").errors().stream()
                .map(each -> each.replaceFirst(".*--accept ", ""))
                .toList();
    }

    @Test
    void aNewComponentThatOldCallersWouldEraseIsRefused() throws IOException {
        var service = SERVICE.replace("void post", "Order getOrder(); void post");
        write("Orders", service);
        release();
        write("Orders", service.replace("long cents", "long cents, Optional<String> note"));

        assertThat(compile().errors())
                .singleElement()
                .asString()
                .contains("Order.note is new, and is erased", "postOrder");
    }

    @ParameterizedTest
    @CsvSource({"Set<Order>, fee, elements of a set", "Order, CENTS, can be read as cents"})
    void anOptionalComponentThatOldReadersCannotIgnoreIsRefused(
            String body, String name, String error) throws IOException {
        var service = SERVICE.replace("void postOrder(Order order)", body + " getOrder()");
        write("Orders", service);
        release();
        write("Orders", service.replace("long cents", "long cents, OptionalInt " + name));

        assertThat(compile().errors()).singleElement().asString().contains(error);
    }

    @Test
    void numbersFollowARenamedRecordAndAreNeverUsedAgain() throws IOException {
        release();
        write("Orders", SERVICE.replace("long cents,", "").replace("State state", "String state"));
        release();
        write(
                "Orders",
                SERVICE.replace("long cents", "OptionalInt fee")
                        .replace("State state", "String state")
                        .replaceAll("\\bOrder\\b", "Sale"));

        assertThat(release())
                .contains(
                        "cents long #1 removed",
                        "count int #2",
                        "state State #3 removed",
                        "state string #4",
                        "fee int? #5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                                 | Optional<String> city
                    ''                                 | String city
                    , @OnWire(3) Optional<String> note | Optional<String> city
                    """)
    void aNumberThatAProtoFileGaveUpIsNotUsedAgain(String kept, String added) throws IOException {
        writeMessage(", @OnWire(2) Optional<String> note");
        release();
        writeMessage(kept);
        var recorded = release();
        assertThat(release()).isEqualTo(recorded);
        writeMessage(kept + ", @OnWire(2) " + added);

        assertThat(compile().errors())
                .singleElement()
                .asString()
                .contains("Order.city has the number 2 of the removed note");
    }

    @Test
    void aFieldOfAProtoFileMayReturnWithItsNumber() throws IOException {
        var note = ", @OnWire(2) Optional<String> note";
        writeMessage(note);
        var first = release();
        writeMessage("");
        release();
        writeMessage(note);

        assertThat(compile().problems()).isEmpty();
        assertThat(sections().text()).isEqualTo(first);
    }

    private void writeMessage(String fields) throws IOException {
        write(
                "Orders",
                """
                @Service public interface Orders {
                  record Order(@OnWire(1) long cents%s) {}
                  void postOrder(Order order);
                }
                """
                        .formatted(fields));
    }

    @Test
    void aSecondInterfaceOfAReleasedTopicMustAgreeWithTheFirst() throws IOException {
        var topics =
                """
                public interface %s {
                  @Topic("placed") void placed(Sale event);
                  record Sale(%s) {}
                }
                """;
        write("Events", topics.formatted("Events", "long id, long cents"));
        release();
        write("News", topics.formatted("News", "long cents, long id"));
        assertThat(compile().problems()).isEmpty();
        clean();
        write("News", topics.formatted("News", "long id, String cents"));

        assertThat(compile().errors())
                .singleElement()
                .asString()
                .startsWith("News.java:3 Sale.cents changed from long to string");

        clean();
        release();
        write("Orders", SERVICE.replace("void post", "int getCount(); void post"));
        assertThat(compile().problems()).as("once it is accepted").isEmpty();
    }

    @Test
    void aKindThatATopicGainsOrLosesIsRefused() throws IOException {
        var kind = "@Topic(value = \"placed\", kind = \"late\") void late(Orders.Order event); }";
        write("Events", TOPICS);
        release();
        write("Events", TOPICS.replace("}", kind));
        assertThat(compile("-proc:only").errors())
                .singleElement()
                .asString()
                .contains("is a new kind of event; running subscribers", "'placed;kind=late'");

        clean();
        release();
        write("Events", TOPICS);
        assertThat(compile("-proc:only").errors())
                .singleElement()
                .asString()
                .contains("Keep a method with @Topic(value = \"placed\", kind = \"late\")");
    }

    @Test
    void theFirstContractTakesOverTheFieldNumberFile() throws IOException {
        var lock = Files.createDirectories(output.resolve("shop")).resolve("Orders.proto.lock");
        Files.writeString(
                lock,
                "Order.count = 1 int32\nOrder.old = 2 string, removed\nOrder.cents = 7 int64\n");
        var shapes = output.resolve("shop/OrdersShapes.java");

        assertThat(release())
                .contains(
                        "count int #1",
                        "old unknown #2 removed",
                        "cents long #7",
                        "state State #8");
        assertThat(compile().problems()).isEmpty();
        assertThat(output.resolve("shop/OrdersShapes.java")).hasSameTextualContentAs(shapes);
    }

    @Test
    void twoBranchesThatEachAddAFieldConflict() throws Exception {
        var base = Files.writeString(module.resolve("base"), release());
        write("Orders", SERVICE.replace("long cents", "OptionalInt a, long cents"));
        var theirs = Files.writeString(module.resolve("theirs"), release());
        Files.writeString(file(), Files.readString(base));
        write("Orders", SERVICE.replace("State state", "State state, OptionalInt z"));
        release();

        var git =
                new ProcessBuilder(
                        "git", "merge-file", file().toString(), base.toString(), theirs.toString());

        assertThat(git.start().waitFor()).isOne();
        assertThat(compile().errors())
                .singleElement()
                .asString()
                .containsPattern("doudou.contract, line \\d+: a merge conflict");
    }

    @ParameterizedTest
    @EnumSource
    void anIncrementalBuildKnowsTheTypesThatItLeavesAlone(Compilation.Compiler compiler)
            throws IOException {
        var events = write("Events", TOPICS);
        release();
        Files.delete(events);
        write("News", TOPICS.replace("Events", "News"));
        assertThat(compile().problems()).isEmpty();
        var other = List.of(write("Other", "class Other {}"));

        assertThat(Compilation.of(compiler, other, output).errors()).isEmpty();

        Files.delete(output.resolve("shop/News.class"));
        assertThat(Compilation.of(compiler, other, output).errors())
                .singleElement()
                .asString()
                .contains("placed was removed", "@Topic(\"placed\")");
    }

    @Test
    void theEclipseCompilerRefusesToo() throws IOException {
        release();
        var source = write("Orders", SERVICE.replace("cents", "amount"));

        assertThat(Compilation.of(Compilation.Compiler.ECLIPSE, List.of(source), output).errors())
                .singleElement()
                .asString()
                .contains("Orders.java:3", "@JsonName(\"cents\")");
    }

    static Stream<Path> samples() throws IOException {
        return GoldenTest.cases().map(Path.of("src/test/resources/good")::resolve);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aFirstContractChangesNeitherTheGeneratedCodeNorItself(Path folder) throws IOException {
        var before = generate(folder);
        var sections = sections();
        clean();
        Files.writeString(output.resolve(Contract.FILE), sections.text());

        assertThat(generate(folder)).isEqualTo(before);
        assertThat(sections()).isEqualTo(sections);
    }

    private List<String> generate(Path folder) throws IOException {
        var options = new ArrayList<>(List.of("-proc:only"));
        if (Files.exists(folder.resolve("options"))) {
            options.addAll(Files.readAllLines(folder.resolve("options")));
        }
        var compilation =
                Compilation.of(
                        Compilation.Compiler.JAVAC, folder, output, options.toArray(String[]::new));
        assertThat(compilation.problems()).isEmpty();
        var texts = new ArrayList<String>();
        for (var file : compilation.generated()) {
            texts.add(Files.readString(file));
        }
        return texts;
    }

    private Contract sections() throws IOException {
        var sections = new ArrayList<Section>();
        for (var file : Compilation.files(output, "")) {
            if (output.resolve(Contract.FOLDER).equals(file.getParent())) {
                sections.addAll(Contract.read(file).sections());
            }
        }
        return Contract.of(sections);
    }

    private String release() throws IOException {
        assertThat(compile("-Adoudou.contract=off", "-proc:only").problems()).isEmpty();
        var text = sections().text();
        Files.writeString(file(), text);
        clean();
        return text;
    }

    private Compilation compile(String... options) throws IOException {
        return Compilation.of(Compilation.Compiler.JAVAC, module.resolve("java"), output, options);
    }

    private void clean() throws IOException {
        output = Files.createTempDirectory(module, "classes");
    }

    private Path file() {
        return module.resolve("resources").resolve(Contract.FILE);
    }

    private Path write(String name, String source) throws IOException {
        return Files.writeString(module.resolve("java/shop/" + name + ".java"), IMPORTS + source);
    }
}
