package io.doudou.cli.table;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.edit.Templates;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;
import io.doudou.generator.read.Cases;
import io.doudou.generator.read.TableReader;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Generates a service that lists, reads, adds, changes and deletes the rows of one table. */
public final class CrudText {

    private static final Map<ScalarKind, String> KEY_TYPES =
            Map.of(
                    ScalarKind.BYTE, "byte",
                    ScalarKind.SHORT, "short",
                    ScalarKind.INT, "int",
                    ScalarKind.LONG, "long",
                    ScalarKind.UUID, "%{java.util.UUID}",
                    ScalarKind.LOCAL_DATE, "%{java.time.LocalDate}",
                    ScalarKind.STRING, "String");

    private static final Pattern WORD = Pattern.compile("%(\\w+)%");

    private final Elements elements;
    private final Types types;
    private final List<CrudComponent> components;
    private final String packageName;
    private final String type;
    private final String service;

    /**
     * @param analysis of the project; this object is valid as long as its elements are
     * @param record the qualified name of the table's record
     * @param taken names of types that the project has elsewhere
     */
    public CrudText(Analysis analysis, String record, Set<String> taken) {
        this.elements = analysis.task().getElements();
        this.types = analysis.task().getTypes();
        var element = Objects.requireNonNull(elements.getTypeElement(record));
        var table = new TableReader(elements, Options.NONE).read(element);
        this.components = table.parts().stream().map(part -> component(part, element)).toList();
        this.packageName = table.javaName().packageName();
        this.type = table.javaName().simpleName();
        this.service = type + (taken.contains(type + "Service") ? "TableService" : "Service");
    }

    private static CrudComponent component(Table.Part part, TypeElement record) {
        return ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .filter(field -> field.getSimpleName().contentEquals(part.component()))
                .map(field -> new CrudComponent(part, field))
                .findFirst()
                .orElseThrow();
    }

    public String packageName() {
        return packageName;
    }

    /** {@code BookService}. */
    public String service() {
        return service;
    }

    /** {@code BookInput}, the record that callers send. */
    public String input() {
        return type + "Input";
    }

    /** {@code BookOutput}, the record that the service returns. */
    public String output() {
        return type + "Output";
    }

    /** The names of the components that the service never returns. */
    public List<String> secrets() {
        return those(CrudComponent::isSecret).map(CrudComponent::name).toList();
    }

    /** The names of the components that the service stores only as hashes. */
    public List<String> passwords() {
        return those(CrudComponent::isPassword).map(CrudComponent::name).toList();
    }

    /** Whether the key has types that fit into a path. */
    public boolean hasSimpleKey() {
        return key().stream().anyMatch(each -> !each.is(Trait.TENANT))
                && key().stream()
                        .allMatch(each ->
                                each.type() instanceof Type.Scalar scalar
                                        && KEY_TYPES.containsKey(scalar.kind()));
    }

    private List<CrudComponent> key() {
        return those(each -> each.is(Trait.KEY)).toList();
    }

    private Stream<CrudComponent> those(Predicate<CrudComponent> chosen) {
        return components.stream().filter(chosen);
    }

    /** The interface. */
    public String contract() {
        var source = new NewSource(elements, packageName);
        var records = new CrudRecords(components, source, types);
        var words = words();
        words.put("inputRules", records.inputRules());
        words.put("inputComponents", records.input());
        words.put("inputBody", secrets().isEmpty() ? "" : hidingToString());
        words.put("outputComponents", records.output());
        return source.file(
                filled(
                        """
                        /** %Many%: find, read, add, change and delete them. */
                        @%{io.doudou.service.Service}
                        public interface %service% {

                            /**
                             * The values that a caller sends for one %one%.%inputRules%
                             */
                            record %Input%(%inputComponents%) {%inputBody%}

                            /** One %one% as callers see it. */
                            record %Output%(%outputComponents%) {}

                            /**
                             * One page of the %many%.
                             *
                             * @param text to search for in the columns; left out: all %many%
                             * @param order names of columns, with a leading minus for descending order
                             * @param page number of the page, from 1
                             * @param size %many% on a page; left out: 20
                             */
                            @%{io.doudou.service.Get}("/%path%")
                            %{io.doudou.data.PageOf}<%Output%> page%Types%(%pageParameters%);

                            /** One %one%. */
                            @%{io.doudou.service.Get}("/%path%%keyPath%")
                            %Output% get%type%(%keyParameters%);

                            /** Adds one %one%. */
                            @%{io.doudou.service.Post}("/%path%%addPath%")
                            %Output% add%type%(%addParameters%%Input% %input%);

                            /** Changes one %one%. */
                            @%{io.doudou.service.Put}("/%path%%keyPath%")
                            %Output% change%type%(%keyParameters%, %Input% %input%);

                            /** Deletes one %one%; one that is not there is no error. */
                            @%{io.doudou.service.Delete}("/%path%%keyPath%")
                            void delete%type%(%keyParameters%);
                        }
                        """,
                        words));
    }

    private String hidingToString() {
        var method =
                """
                /** Keeps secrets out of logs. */
                @Override
                public String toString() {
                    return "%s[***]";
                }
                """
                        .formatted(input());
        return "\n\n" + method.indent(8) + "    ";
    }

    /** The class that implements it. */
    public String implementation() {
        var words = words();
        words.putAll(mappings());
        words.put("constructors", filled(constructors(), words));
        words.put("static", passwords().isEmpty() ? "static " : "");
        var template =
                """
                /** Keeps %many% in a table. */
                public final class %service%Impl implements %service% {

                    private static final int PAGE_SIZE = 20;
                    private static final %type%Table TABLE = %type%Table.%constant%;

                    /** The columns that callers may search and sort by. */
                    private static final %{java.util.List}<%{org.jooq.Field}<?>> SHOWN =
                            %{java.util.List}.of(%shown%);

                    private final %{io.doudou.data.Database} %database%;
                    private final %type%Dao %dao%;
                %constructors%
                    @Override
                    public %{io.doudou.data.PageOf}<%Output%> page%Types%(%pageParameters%) {
                        return %dao%.page(
                                        %dao%.containing(text == null ? "" : text, SHOWN),
                                        %dao%.requestedPage(page == null ? 1 : page, size == null ? PAGE_SIZE : size),
                                        %dao%.ordered(order == null ? "" : order, SHOWN))
                                .map(%service%Impl::output);
                    }

                    @Override
                    public %Output% get%type%(%keyParameters%) {
                        return output(%dao%.get(%key%).orElseThrow(%service%Impl::unknown));
                    }

                    @Override
                    public %Output% add%type%(%addParameters%%Input% %input%) {
                        var %row% =
                                new %type%(%added%);
                %insert%
                    }

                    @Override
                    public %Output% change%type%(%keyParameters%, %Input% %input%) {
                        return %database%.transaction(
                                () -> {
                                    var %row% = %dao%.lock(%key%).orElseThrow(%service%Impl::unknown);
                                    return output(%dao%.update(changed(%row%, %input%)).orElseThrow());
                                });
                    }

                    @Override
                    public void delete%type%(%keyParameters%) {
                        %dao%.delete(%key%);
                    }

                    private %static%%type% changed(%type% row, %Input% input) {
                        return new %type%(%changed%);
                    }

                    private static %Output% output(%type% row) {
                        return new %Output%(%outputValues%);
                    }

                    private static %{io.doudou.fault.Fault} unknown() {
                        return new %{io.doudou.fault.Fault}(404, "%code%.unknown", "There is no such %one%.");
                    }
                """;
        var required =
                """

                    private static <T> T required(@%{org.jspecify.annotations.Nullable} T value, String name) {
                        if (value == null) {
                            throw new %{io.doudou.fault.Fault}(400, "value.missing", name + " is required.");
                        }
                        return value;
                    }
                """;
        boolean checks = components.stream().anyMatch(CrudComponent::isChecked);
        return new NewSource(elements, packageName)
                .file(filled(template + (checks ? required : "") + "}\n", words));
    }

    /** Hashing needs a library that the project may lack, so its absence refuses passwords. */
    private String constructors() {
        if (passwords().isEmpty()) {
            return """

                public %service%Impl(%{io.doudou.data.Database} %database%) {
                    this.%database% = %database%;
                    this.%dao% = %type%Dao.of(%database%);
                }
            """;
        }
        return """
            private final %{java.util.function.UnaryOperator}<String> passwordHasher;

            /** A service that refuses to store passwords. */
            public %service%Impl(%{io.doudou.data.Database} %database%) {
                this(%database%, _ -> {
                    throw new IllegalStateException(
                            "a password must be hashed: pass Passwords.of(app)::hash to %service%Impl");
                });
            }

            /** A service that stores hashes, such as those of {@code Passwords.of(app)::hash}. */
            public %service%Impl(%{io.doudou.data.Database} %database%, %{java.util.function.UnaryOperator}<String> passwordHasher) {
                this.%database% = %database%;
                this.%dao% = %type%Dao.of(%database%);
                this.passwordHasher = passwordHasher;
            }
        """;
    }

    /** The code that converts between the table's record and those of the service. */
    private Map<String, String> mappings() {
        var shown = those(each -> !each.isSecret()).toList();
        var fields = shown.stream().flatMap(each -> each.columns().stream()).map(CrudText::field);
        return Map.of(
                "constant", constant(),
                "shown", arguments(fields, 20),
                "added", arguments(components.stream().map(each -> each.added(local("input"))), 24),
                "insert", insert(),
                "changed",
                        arguments(
                                components.stream().map(each -> each.changed("input", "row")), 16),
                "outputValues", arguments(shown.stream().map(each -> each.of("row")), 16));
    }

    /** The name of the constant in the generated table class. */
    private String constant() {
        var name = (packageName.isEmpty() ? "" : packageName + ".") + type + "Table";
        var table = Objects.requireNonNull(elements.getTypeElement(name));
        return ElementFilter.fieldsIn(table.getEnclosedElements()).stream()
                .filter(field -> types.isSameType(field.asType(), table.asType()))
                .map(field -> field.getSimpleName().toString())
                .findFirst()
                .orElseThrow();
    }

    private static String field(Table.Column column) {
        return "TABLE." + column.constant();
    }

    /** Short lists stay on their line. */
    private static String arguments(Stream<String> values, int indent) {
        var all = values.toList();
        var line = String.join(", ", all);
        var separator = "\n" + " ".repeat(indent);
        return line.length() <= 60 ? line : separator + String.join("," + separator, all);
    }

    private String insert() {
        var defaulted = those(CrudComponent::isDefaulted).toList();
        if (defaulted.isEmpty()) {
            return "        return output(%s.insert(%s));".formatted(dao(), local("row"));
        }
        var defaults = local("defaults");
        var code =
                new StringBuilder(
                        "        // The database fills these columns, whatever the record has.\n");
        code.append(
                "        var "
                        + defaults
                        + " = new %{java.util.ArrayList}<%{org.jooq.Field}<?>>();\n");
        for (var each : defaulted) {
            code.append(
                    "        if (%s) {\n            %s.add(%s);\n        }\n"
                            .formatted(
                                    each.isMissing(local("input")),
                                    defaults,
                                    field(each.columns().getFirst())));
        }
        return code
                + "        return output(%s.insert(%s, %s));"
                        .formatted(dao(), local("row"), defaults);
    }

    /** The test, which creates these tables. */
    public String test(TestTables tables) {
        var words = words();
        words.put(
                "how",
                those(each -> each.is(Trait.TENANT)).findAny().isPresent()
                        ? "for one tenant"
                        : "as others do");
        words.put("tables", tables.classes(packageName));
        words.put("check", filled(check(), words));
        var template =
                """
                /** Calls the service %how%, with a table in memory. */
                class %service%Test {

                    @%{org.junit.jupiter.api.Test}
                    void anEmptyTableHasAnEmptyPage() {
                        var settings =
                                %{io.doudou.option.Settings}.none().with(%{io.doudou.http.HttpOptions}.HOST, "127.0.0.1").with(%{io.doudou.http.HttpOptions}.PORT, 0);
                        try (var app = %{io.doudou.app.Application}.with(settings)) {
                            var database = app.use(%{io.doudou.data.Database}.at("jdbc:h2:mem:%path%"));
                            %{io.doudou.data.schema.Tables}.update(database, %tables%);
                %check%
                        }
                    }
                }
                """;
        return new NewSource(elements, packageName)
                .file(filled(template, words), "org.junit.jupiter.api.Assertions.assertEquals");
    }

    /** A request gets its tenant from authentication, which the test lacks. */
    private String check() {
        var tenant = those(each -> each.is(Trait.TENANT)).findFirst();
        var lines =
                tenant.isEmpty()
                        ? """
                        app.serve(%service%Routes.of(new %service%Impl(database)));
                        var client = %service%Client.of(app.start());

                        assertEquals(0, client.page%Types%(null, null, null, null).total());
                        """
                        : """
                        var service = new %service%Impl(database);
                        var tenant = %{io.doudou.call.Tenant}.of("ID");

                        assertEquals(0, tenant.call(() -> service.page%Types%(null, null, null, null)).total());
                        """
                                .replace(
                                        "ID",
                                        tenant.get().type().is(ScalarKind.UUID)
                                                ? new UUID(0, 1).toString()
                                                : "1");
        return lines.indent(12).replaceAll("(?m) +$", "").stripTrailing();
    }

    /** The {@code .serve(...)} call for the main class, given the name of its database variable. */
    public String serving(String database) {
        return ".serve(%1$sRoutes.of(new %1$sImpl(%2$s)))".formatted(service, database);
    }

    private static String filled(String template, Map<String, String> words) {
        return Templates.fill(template, WORD, words);
    }

    /** The words that all templates share. */
    private Map<String, String> words() {
        var singular = Cases.toSnake(type);
        var plural = Plurals.of(singular);
        var many = plural.replace('_', ' ');
        var words = new HashMap<>(keyWords());
        words.put("service", service);
        words.put("type", type);
        words.put("Types", plural.equals(singular) ? type : Cases.toCamel(plural));
        words.put("Input", input());
        words.put("Output", output());
        words.put("one", Plurals.isPlural(singular) ? "row" : singular.replace('_', ' '));
        words.put("many", many);
        words.put("Many", many.substring(0, 1).toUpperCase(Locale.ROOT) + many.substring(1));
        words.put("path", plural.replace('_', '-'));
        words.put("code", singular.replace('_', '.'));
        words.put("dao", dao());
        Stream.of("input", "row", "database").forEach(name -> words.put(name, local(name)));
        words.put(
                "pageParameters",
                Stream.of("String text", "String order", "Integer page", "Integer size")
                        .map(each -> "\n            @%{org.jspecify.annotations.Nullable} " + each)
                        .collect(joining(",")));
        return words;
    }

    /**
     * The key is in the path, without its tenant; a request to add a row has the parts that callers
     * choose.
     */
    private Map<String, String> keyWords() {
        var sent = key().stream().filter(each -> !each.is(Trait.TENANT)).toList();
        var chosen = sent.stream().filter(each -> !each.isGeneratedKey()).toList();
        var names =
                key().stream()
                        .map(each -> each.is(Trait.TENANT) ? each.currentTenant() : each.name())
                        .collect(joining(", "));
        return Map.of(
                "key", key().size() == 1 ? names : "new " + type + "Dao.Key(" + names + ")",
                "keyPath", path(sent),
                "keyParameters", sent.stream().map(CrudText::parameter).collect(joining(", ")),
                "addPath", path(chosen),
                "addParameters",
                        chosen.stream().map(each -> parameter(each) + ", ").collect(joining()));
    }

    private static String path(List<CrudComponent> key) {
        return key.stream().map(each -> "/{" + each.name() + "}").collect(joining());
    }

    private static String parameter(CrudComponent key) {
        return KEY_TYPES.get(((Type.Scalar) key.type()).kind()) + " " + key.name();
    }

    private String dao() {
        var name = RecordText.componentName(Plurals.of(Cases.toSnake(type)));
        return local(name.equals("defaults") ? "rows" : name);
    }

    /** A name for a variable that no parameter for the key has. */
    private String local(String name) {
        return key().stream().anyMatch(each -> each.name().equals(name)) ? name + "_" : name;
    }
}
