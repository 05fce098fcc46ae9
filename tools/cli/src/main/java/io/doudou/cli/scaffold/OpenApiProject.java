package io.doudou.cli.scaffold;

import io.doudou.cli.project.Names;
import io.doudou.openapi.DocumentSources;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A Maven project that serves an OpenAPI document: {@code doudou svc init --from openapi.yaml}. Its
 * implementations are empty; {@code svc http} adds their methods and tests.
 *
 * @param sources the interfaces and records of the document
 * @param document the document's name, for a comment
 * @param hasDatabase whether the implementations get a database
 */
public record OpenApiProject(
        DocumentSources sources, String document, boolean hasDatabase, String doudouVersion) {

    private static final String DATABASE = "io.doudou.data.Database";
    private static final String TABLES = "io.doudou.data.schema.Tables";

    private static final String LONG_URI_SETTING =
            """

            # Documents allow long texts in addresses, which are a 414 otherwise.
            GDD_HTTP_URI_BYTES_MAX=1MiB
            """;

    public List<Skeleton.File> files(Names names) {
        var files = new ArrayList<Skeleton.File>();
        var pom = new FilePom(List.of(), doudouVersion);
        files.add(pom.file(names, mainClass(), hasDatabase ? Skeleton.databaseDependencies() : ""));
        files.addAll(code(names));
        for (var file : Skeleton.ofOneModule(names, doudouVersion, hasDatabase).files()) {
            files.add(withSettings(file));
        }
        return files;
    }

    /** The sources and resources, which change with the document. */
    public List<Skeleton.File> code(Names names) {
        var files = new ArrayList<Skeleton.File>();
        contracts(names).forEach((path, text) -> files.add(new Skeleton.File(path, text)));
        var folder = "src/main/java/" + names.packagePath() + "/";
        for (var service : sources.services()) {
            var text = implementation(names, service);
            files.add(new Skeleton.File(folder + service + "Impl.java", text));
        }
        files.add(new Skeleton.File(folder + mainClass() + ".java", main(names)));
        return files;
    }

    /** The texts of the interfaces, their types and their examples, by path. */
    public Map<String, String> contracts(Names names) {
        var files = new LinkedHashMap<String, String>();
        var folder = "/" + names.packagePath() + "/";
        sources.files().forEach((name, text) -> files.put("src/main/java" + folder + name, text));
        sources.resources()
                .forEach((name, text) -> files.put("src/main/resources" + folder + name, text));
        return files;
    }

    /** A document may have a schema {@code Main}. */
    public String mainClass() {
        return sources.files().containsKey("Main.java") ? "ServiceMain" : "Main";
    }

    /** Adds the settings that the document needs to {@code .env} and the Dockerfile. */
    private Skeleton.File withSettings(Skeleton.File file) {
        var logins = new ExampleLogins(sources);
        var text = file.content();
        var content =
                switch (file.path()) {
                    case ".env", ".env.example" -> text + LONG_URI_SETTING + logins.settings();
                    case "Dockerfile" ->
                            text.replace("\nEXPOSE ", "\n" + logins.environment() + "EXPOSE ");
                    default -> text;
                };
        return new Skeleton.File(file.path(), content);
    }

    private String implementation(Names names, String service) {
        if (hasDatabase) {
            return """
            package %s;

            %s/** Responds with examples until it is written. */
            public final class %3$sImpl implements %3$s {

                private final %4$s database;

                public %3$sImpl(%4$s database) {
                    this.database = database;
                }
            }
            """
                    .formatted(
                            names.packageName(),
                            importOf(DATABASE).replace("\n", "\n\n"),
                            service,
                            nameOf(DATABASE));
        }
        return """
        package %s;

        /** Responds with examples until it is written. */
        public final class %2$sImpl implements %2$s {
        }
        """
                .formatted(names.packageName(), service);
    }

    private String main(Names names) {
        var line =
                "                .serve(%1$sRoutes.of(new %1$sImpl("
                        + (hasDatabase ? "database" : "")
                        + ")).withExamplesOnPrefer())\n";
        var served = sources.services().stream().map(line::formatted).collect(Collectors.joining());
        return """
        package %s;

        import io.doudou.app.Application;
        %5$s
        /** Serves what %s describes. */
        public final class %3$s {

            private %3$s() {}

            public static void main(String[] args) {
        %6$s
        %4$s                .run();
            }
        }
        """
                .formatted(
                        names.packageName(),
                        document,
                        mainClass(),
                        served,
                        hasDatabase ? importOf(DATABASE) + importOf(TABLES) : "",
                        start().indent(8).stripTrailing());
    }

    private String start() {
        var mock =
                "// withExamplesOnPrefer() is for a mock: remove it when the methods are"
                        + " written.\n";
        if (!hasDatabase) {
            return mock + "Application.from(args)";
        }
        return """
        var app = Application.from(args);
        var database = app.use(%s.of(app.settings()));
        // Name your @Table records here, as in update(database, PetRow.class).
        %s.update(database);
        %sapp\
        """
                .formatted(nameOf(DATABASE), nameOf(TABLES), mock);
    }

    /** The simple name of a library type, unless the document has a schema of that name. */
    private String nameOf(String type) {
        var simple = Names.simpleName(type);
        return sources.files().containsKey(simple + ".java") ? type : simple;
    }

    private String importOf(String type) {
        return nameOf(type).equals(type) ? "" : "import " + type + ";\n";
    }
}
