package io.doudou.management.console;

import io.doudou.fault.Fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary folder that only this user can read, and that is deleted with its files. */
record DiagnosisFolder(Path path) implements AutoCloseable {

    /**
     * @throws Fault 409 if the node has no place for temporary files
     */
    static DiagnosisFolder create() {
        try {
            return new DiagnosisFolder(
                    Files.createTempDirectory("doudou-diagnosis").toAbsolutePath());
        } catch (IOException readOnly) {
            throw new Fault(
                    409,
                    "console.no-folder",
                    "The node cannot write a temporary file; give it a writable java.io.tmpdir.");
        }
    }

    @Override
    public void close() throws IOException {
        try (var files = Files.list(path)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(path);
    }
}
