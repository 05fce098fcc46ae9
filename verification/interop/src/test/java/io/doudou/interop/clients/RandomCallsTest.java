package io.doudou.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Calls generated clients with random values. Each request must be valid by an independent
 * validator and hold exactly what the caller set; each valid response must be read and written back
 * without loss. {@code -Ddoudou.fuzz.seed} chooses other values and operations.
 *
 * <p>Public documents are not a part of this project. They are read, compressed with gzip, from the
 * folder {@code shared/samples/openapi} beside the project, or from {@code -Ddoudou.documents}.
 */
@Isolated("the compiler pauses the JVM, which other tests would take for a failed node")
class RandomCallsTest {

    private static final Path DOCUMENTS =
            Path.of(System.getProperty("doudou.documents", "../../../shared/samples/openapi"));

    private static final int SAMPLE_SIZE = 20;
    private static final int ALL = Integer.MAX_VALUE;

    /** What is known to be wrong or unchecked in the public documents. */
    private static final List<Known> KNOWN =
            List.of(
                    new Known(
                            "oai-webhook-example.json",
                            "has no operations",
                            "it describes only webhooks"),
                    new Known(
                            "box.json",
                            "options \\S+ has no method",
                            "OPTIONS is left out, with a warning"),
                    new Known(
                            "box.json",
                            "post /invites request: body.*/actionable_by",
                            "a required member without a schema is optional, so null is not sent"));

    /**
     * A fault that is tolerated.
     *
     * @param fault a regular expression for the beginning of its line
     */
    private record Known(String document, String fault, String reason) {

        boolean matches(String line) {
            return line.matches("(?s)(?:" + fault + ").*");
        }
    }

    @TempDir private Path folder;

    @Test
    void ourOwnDocument() throws Exception {
        var document = Path.of(getClass().getResource("library.yaml").toURI());

        assertThat(DocumentCheck.faults(document, ALL, folder))
                .as("seed %d", DocumentCheck.SEED)
                .isEmpty();
    }

    @Tag("thorough")
    @TestFactory
    Stream<DynamicTest> aSampleOfEachPublicDocument() throws IOException {
        return publicDocuments(SAMPLE_SIZE);
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> allOperationsOfPublicDocuments() throws IOException {
        return publicDocuments(ALL);
    }

    private Stream<DynamicTest> publicDocuments(int operationsMax) throws IOException {
        if (!Files.isDirectory(DOCUMENTS)) {
            // Not System.out, which Maven redirects to a file.
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8)
                    .println(
                            "NOT RUN random calls for public OpenAPI documents, because there is no"
                                    + " folder "
                                    + DOCUMENTS.toAbsolutePath().normalize());
            return Stream.empty();
        }
        try (var files = Files.list(DOCUMENTS)) {
            var documents = files.filter(file -> file.toString().endsWith(".gz")).sorted().toList();
            assertThat(documents).as("*.gz in %s", DOCUMENTS).isNotEmpty();
            return documents.stream()
                    .map(file ->
                            dynamicTest(
                                    file.getFileName().toString(),
                                    () -> check(file, operationsMax)));
        }
    }

    private void check(Path compressed, int operationsMax) throws Exception {
        var name = compressed.getFileName().toString().replaceFirst("\\.gz$", "");
        var document = Files.createDirectory(folder.resolve(name)).resolve(name);
        try (var in = new GZIPInputStream(Files.newInputStream(compressed))) {
            Files.copy(in, document);
        }
        var faults =
                new ArrayList<>(
                        DocumentCheck.faults(document, operationsMax, document.getParent()));
        for (var known : KNOWN.stream().filter(each -> each.document().equals(name)).toList()) {
            if (faults.removeIf(known::matches)) {
                System.out.printf(
                        "%s: tolerated %s, because %s%n", name, known.fault(), known.reason());
            } else {
                assertThat(operationsMax == ALL && DocumentCheck.SEED == 1)
                        .as("%s no longer occurs: remove it", known)
                        .isFalse();
            }
        }
        assertThat(faults).as("%s with seed %d", name, DocumentCheck.SEED).isEmpty();
    }
}
