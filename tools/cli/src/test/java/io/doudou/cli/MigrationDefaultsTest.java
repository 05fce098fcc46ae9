package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

/** {@code ddl migration} sees the tables as the project's own build does. */
@Tag("thorough")
class MigrationDefaultsTest {

    private static final String IMPORTS =
            "package notes.service; import io.doudou.data.TenantId; import jakarta.persistence.*; ";

    @ParameterizedTest
    @CsvSource({"0.5.0, false", "0.6.0, true"})
    void aForeignKeyGetsTheTenantWithTheDefaultsThatAskForIt(
            String defaults, boolean hasTenant, @TempDir Path folder) throws IOException {
        var project = MigratingProject.create(folder, "h2");
        var pom = project.home().resolve("pom.xml");
        Files.writeString(
                pom,
                Files.readString(pom).replaceFirst("(<doudou.defaults>)[^<]*", "$1" + defaults));
        // The libraries need not be listed again.
        Files.setLastModifiedTime(pom, FileTime.from(Instant.EPOCH));
        Files.delete(project.source("NoteRow"));
        project.remove("V1__first.sql");
        FileTree.write(
                project.source("Customer"),
                IMPORTS
                        + "@Table record Customer(@Id @GeneratedValue long id, @TenantId String"
                        + " org) {}");
        FileTree.write(
                project.source("Bill"),
                IMPORTS
                        + """
                        @Table record Bill(@Id @GeneratedValue long id, @TenantId String org,
                            @ManyToOne(targetEntity = Customer.class) long customerId) {}
                        """);
        FileTree.write(
                project.source("Main"),
                "package notes.service; public class Main { public static void main(String[] a) {}"
                        + " }");

        var run = project.run("ddl migration start");

        assertThat(run.status()).as(run.output()).isZero();
        var sql = Files.readString(project.resources().resolve("db/migration/V1__start.sql"));
        assertThat(sql.contains("bill_customer_id_tenant_fkey")).as(sql).isEqualTo(hasTenant);
    }
}
