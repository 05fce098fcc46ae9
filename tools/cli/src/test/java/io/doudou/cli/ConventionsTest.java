package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.scaffold.Skeleton;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A command compiles with the options of the modules that have what it reads. */
class ConventionsTest {

    @TempDir private Path root;

    @BeforeEach
    void createProject() throws IOException {
        for (var file :
                new Skeleton(Names.of("shop", Optional.empty()), "0.6.0", true, Optional.empty())
                        .files()) {
            FileTree.write(root.resolve(file.path()), file.content());
        }
    }

    private void give(String module, String argument) throws IOException {
        var pom = root.resolve(module + "/pom.xml");
        var build =
                "<build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><configuration><compilerArgs><arg>%s</arg></compilerArgs></configuration></plugin></plugins></build>"
                        .formatted(argument);
        Files.writeString(pom, Files.readString(pom).replace("</project>", build + "</project>"));
    }

    private void addService() throws IOException {
        FileTree.write(
                root.resolve("service/src/main/java/Admin.java"),
                "import io.doudou.service.Service; @Service interface Admin {}");
    }

    @Test
    void interfacesAndTablesEachGetThoseOfTheirOwnModule() throws IOException {
        give("api", "-Adoudou.defaults=0.5.0");
        give("service", "-Adoudou.case=snake");
        var project = Project.containing(root);

        assertThat(new Conventions(project).arguments()).containsExactly("-Adoudou.defaults=0.5.0");
        assertThat(Conventions.ofTables(project).arguments()).contains("-Adoudou.defaults=0.6.0");
    }

    @Test
    void interfacesInModulesThatDifferAreRefusedAndTheirTablesAreNot() throws IOException {
        give("service", "-Adoudou.case=snake");
        addService();
        var project = Project.containing(root);

        assertThatThrownBy(new Conventions(project)::arguments)
                .hasMessageContaining("their options differ");
        assertThat(Conventions.ofTables(project).arguments()).contains("-Adoudou.defaults=0.6.0");
    }

    @Test
    void anOptionWithItsDefaultValueIsNoDifference() throws IOException {
        give("service", "-Adoudou.case=camel");
        addService();

        assertThat(new Conventions(Project.containing(root)).arguments())
                .containsExactly("-Adoudou.defaults=0.6.0");
    }
}
