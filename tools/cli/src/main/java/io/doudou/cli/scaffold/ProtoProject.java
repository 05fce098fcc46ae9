package io.doudou.cli.scaffold;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Names;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Maven project that serves a {@code .proto} file. Its implementations are empty; {@code svc
 * http} adds their methods.
 */
public record ProtoProject(Path file, String doudouVersion) {

    private static final String PLUGIN =
            """
                <plugins>
                  <plugin>
                    <groupId>io.github.ascopes</groupId>
                    <artifactId>protobuf-maven-plugin</artifactId>
                    <version>5.1.14</version>
                    <configuration>
                      <protoc>4.37.1</protoc>
                      <javaEnabled>false</javaEnabled>
                      <cleanOutputDirectories>true</cleanOutputDirectories>
                      <ignoreProjectDependencies>true</ignoreProjectDependencies>
                      <importDependencies>
                        <importDependency>
                          <groupId>com.google.api.grpc</groupId>
                          <artifactId>proto-google-common-protos</artifactId>
                          <version>2.81.0</version>
                        </importDependency>
                      </importDependencies>
                      <plugins>
                        <plugin kind="jvm-maven">
                          <groupId>io.doudou</groupId>
                          <artifactId>doudou-protoc</artifactId>
                          <version>${doudou.version}</version>
                          <mainClass>io.doudou.protoc.ProtocPlugin</mainClass>
                          <options>defaults=${doudou.defaults},imports=generate</options>
                        </plugin>
                      </plugins>
                    </configuration>
                    <executions>
                      <execution>
                        <goals>
                          <goal>generate</goal>
                        </goals>
                      </execution>
                    </executions>
                  </plugin>
                </plugins>
              </build>\
            """;

    private static final String IMPORTS = "src/main/protobuf-imports";
    private static final String IMPORT_PATHS =
            ("<importPaths>\n  <importPath>${project.basedir}/"
                            + IMPORTS
                            + "</importPath>\n</importPaths>")
                    .indent(10);

    /** All files but the Java sources, which depend on what {@code protoc} writes. */
    public List<Skeleton.File> files(Names names) {
        var imports = ProtoImports.of(file);
        if (!declares("service\\s+\\w+")) {
            throw new Failure(
                    file + " has no service: name the file that has it, and its imports are found");
        }
        var pom = new FilePom(List.of(), doudouVersion).file(names, mainClass());
        var files = new ArrayList<Skeleton.File>();
        files.add(
                new Skeleton.File(
                        pom.path(),
                        pom.content()
                                .replace(
                                        "  </build>",
                                        plugin(imports.isEmpty() ? "" : IMPORT_PATHS))));
        files.add(
                new Skeleton.File(
                        "src/main/protobuf/" + file.getFileName(), ProtoImports.text(file)));
        imports.forEach((path, text) -> files.add(new Skeleton.File(IMPORTS + "/" + path, text)));
        Skeleton.ofOneModule(names, doudouVersion, false)
                .files()
                .forEach(each -> files.add(withGrpc(each)));
        return files;
    }

    /** The main class, and an implementation of each service, given by its qualified name. */
    public List<Skeleton.File> code(Names names, List<String> services) {
        var folder = "src/main/java/" + names.packagePath() + "/";
        var files = new ArrayList<Skeleton.File>();
        for (var service : services) {
            files.add(
                    new Skeleton.File(
                            folder + Names.simpleName(service) + "Impl.java",
                            implementation(names, service)));
        }
        files.add(new Skeleton.File(folder + mainClass() + ".java", main(names, services)));
        return files;
    }

    /** Makes the POM of a module that has no {@code build} element compile the file. */
    public String withPlugin(String pom) {
        return pom.replace(
                "</project>",
                "\n  <build>\n"
                        + plugin(ProtoImports.of(file).isEmpty() ? "" : IMPORT_PATHS)
                        + "\n</project>");
    }

    private static String plugin(String importPaths) {
        var next = "          <importDependencies>";
        return PLUGIN.replace(next, importPaths + next);
    }

    public String mainClass() {
        return declares("(message|enum|service)\\s+Main") ? "ServiceMain" : "Main";
    }

    private boolean declares(String pattern) {
        return Pattern.compile("\\b" + pattern + "\\s*[{/]")
                .matcher(ProtoImports.text(file))
                .find();
    }

    /** The service keeps the name that its generated clients look for. */
    private static Skeleton.File withGrpc(Skeleton.File file) {
        return new Skeleton.File(
                file.path(),
                file.content()
                        .replace("GDD_PROTOCOLS=http", "GDD_PROTOCOLS=http,grpc")
                        .replace("\nprotocols http\n", "\n")
                        .replace("none. Add grpc for callers of gRPC, mucp", "gRPC. Add mucp"));
    }

    private static String implementation(Names names, String service) {
        return """
        package %s;

        %s/** Responds with examples until it is written. */
        public final class %3$sImpl implements %3$s {
        }
        """
                .formatted(
                        names.packageName(),
                        isForeign(service, names) ? "import " + service + ";\n\n" : "",
                        Names.simpleName(service));
    }

    /** An IDE warns of an import from the file's own package. */
    private static boolean isForeign(String type, Names names) {
        return !Names.packageOf(type).equals(names.packageName());
    }

    private String main(Names names, List<String> services) {
        var imports =
                Stream.concat(
                                Stream.of("io.doudou.app.Application"),
                                services.stream()
                                        .filter(each -> isForeign(each, names))
                                        .map(each -> each + "Routes"))
                        .sorted()
                        .map("import %s;\n"::formatted)
                        .collect(Collectors.joining());
        var served =
                services.stream()
                        .map(each ->
                                ".serve(%1$sRoutes.of(new %1$sImpl()))"
                                        .formatted(Names.simpleName(each))
                                        .indent(16))
                        .collect(Collectors.joining());
        return """
        package %s;

        %s
        /** Serves the services of src/main/protobuf. */
        public final class %3$s {

            private %3$s() {}

            public static void main(String[] args) {
                Application.from(args)
        %4$s                .run();
            }
        }
        """
                .formatted(names.packageName(), imports, mainClass(), served);
    }
}
