package io.doudou.cli.scaffold;

import io.doudou.cli.project.Coordinates;
import io.doudou.cli.project.Names;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The single-module POM for a single-file program, with the libraries from its {@code //DEPS}
 * comments.
 *
 * @param libraries beside {@code io.doudou:doudou}
 * @param doudouVersion the version of the framework
 * @param defaults the release whose defaults the project has
 */
record FilePom(List<Coordinates> libraries, String doudouVersion, String defaults) {

    private static final Coordinates DOUDOU = new Coordinates("io.doudou", "doudou", "", "", "jar");

    private static final String TESTS =
            """
                <dependency>
                  <groupId>org.junit.jupiter</groupId>
                  <artifactId>junit-jupiter</artifactId>
                  <scope>test</scope>
                </dependency>
            """;

    /** A POM with the defaults of its version. */
    FilePom(List<Coordinates> libraries, String doudouVersion) {
        this(libraries, doudouVersion, Skeleton.defaultsOf(doudouVersion));
    }

    /** The POM of a project whose main class has this simple name. */
    Skeleton.File file(Names names, String main) {
        return file(names, main, "");
    }

    /** As above, with further {@code dependency} elements. */
    Skeleton.File file(Names names, String main, String dependencies) {
        var group = names.packageName();
        var text = text(group, names.project(), group + "." + main);
        return new Skeleton.File("pom.xml", text.replace(TESTS, dependencies + TESTS));
    }

    /**
     * Generates the POM.
     *
     * @param main the main class; empty if none
     */
    String text(String group, String artifact, String main) {
        var boms = elements(libraries.stream().filter(Coordinates::isBom).toList());
        return """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modelVersion>4.0.0</modelVersion>
          <parent>
            <groupId>io.doudou</groupId>
            <artifactId>doudou-parent</artifactId>
            <version>%s</version>
            <relativePath />
          </parent>

          <groupId>%s</groupId>
          <artifactId>%s</artifactId>
          <version>0.1.0-SNAPSHOT</version>
          <!-- Empty, or the project would inherit the license of Doudou. -->
          <licenses>
            <license />
          </licenses>

          <properties>
            <doudou.defaults>%s</doudou.defaults>
            <doudou.main>%s</doudou.main>
          </properties>
        %s
          <dependencies>
        %s  </dependencies>

          <build>
            <!-- Without a version, so that the Dockerfile finds one file. -->
            <finalName>${project.artifactId}</finalName>
          </build>
        </project>
        """
                .formatted(
                        doudouVersion,
                        group,
                        artifact,
                        defaults,
                        main,
                        boms.isEmpty() ? "" : managed(boms.indent(2)),
                        elements(dependencies()) + (main.isEmpty() ? "" : TESTS));
    }

    private static String managed(String boms) {
        return """

          <dependencyManagement>
            <dependencies>
        %s    </dependencies>
          </dependencyManagement>
        """
                .formatted(boms);
    }

    private List<Coordinates> dependencies() {
        var all = new ArrayList<>(libraries);
        all.removeIf(Coordinates::isBom);
        if (all.stream().noneMatch(DOUDOU::isSameLibrary)) {
            all.addFirst(DOUDOU);
        }
        return all;
    }

    private static String elements(List<Coordinates> libraries) {
        return libraries.stream().map(Coordinates::dependency).collect(Collectors.joining());
    }
}
