package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** Audit columns need two packages that both have a {@code Column}. */
class AmbiguousColumnTest {

    @Test
    void theCompileErrorNamesTheImport(@TempDir Path folder) throws IOException {
        CommandRun.succeeding(folder, "svc", "init", "notes");
        FileTree.write(
                folder.resolve("notes/service/src/main/java/notes/service/Note.java"),
                """
                package notes.service;
                import io.doudou.data.*;
                import jakarta.persistence.*;
                @Table record Note(@Id int id, @Column(length = 9) @CreatedBy String author) {}
                """);

        var run = CommandRun.of(new ProjectShell(), folder.resolve("notes"), "ddl");

        assertThat(run.output()).contains("of its own: import jakarta.persistence.Column;");
    }
}
