package io.doudou.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.table.MigrationHistory.Entry;
import io.doudou.cli.table.MigrationHistory.State;
import io.doudou.data.Dialect;
import io.doudou.data.sql.SqlScanner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Recognizes a migration of which only comments and white space were edited. A database knows just
 * the checksum of the whole text, so a file keeps a digest of the statements for each checksum.
 *
 * @param digests by version and checksum
 */
record SameStatements(Map<String, String> digests) {

    /** Beside those of the present files. */
    private static final int EARLIER_TEXTS_MAX = 1000;

    /** White space beside these signs changes no token. */
    private static final String SEPARATORS = "(),;";

    /** Adds the migrations in these folders to the file. */
    static void note(Path file, List<Path> classPath, Dialect dialect) throws IOException {
        var present = new ArrayList<String>();
        for (var migration : MigrationHistory.files(classPath).entrySet()) {
            var text = new String(Files.readAllBytes(migration.getKey()), UTF_8);
            var digest = UUID.nameUUIDFromBytes(code(text, dialect).getBytes(UTF_8));
            present.add(key(migration.getValue()) + " " + digest);
        }
        var before = lines(file);
        var earlier = before.stream().filter(it -> !present.contains(it)).limit(EARLIER_TEXTS_MAX);
        present.addAll(earlier.toList());
        if (!present.equals(before)) {
            Files.write(file, present);
        }
    }

    /** The text without comments, and with a space only where one may part two tokens. */
    private static String code(String text, Dialect dialect) {
        var sql = text.replaceFirst("^\uFEFF", "").replace("\r\n", "\n");
        var scanner = new SqlScanner(sql, dialect.product());
        var code = new StringBuilder(";");
        boolean isSpaced = false;
        for (int at = 0; at < sql.length(); ) {
            var token = scanner.token(at);
            var part = sql.substring(at, token.end());
            boolean isBlank = token.isBlank() && (!part.startsWith("/*") || part.endsWith("*/"));
            if (!isBlank) {
                boolean isParted =
                        SEPARATORS.contains(part)
                                || SEPARATORS.indexOf(code.charAt(code.length() - 1)) >= 0;
                code.append(isSpaced && !isParted ? " " : "").append(part);
            }
            isSpaced = isBlank;
            at = token.end();
        }
        return code.toString();
    }

    static SameStatements read(Path file) throws IOException {
        var digests = new HashMap<String, String>();
        for (var line : lines(file)) {
            digests.putIfAbsent(line.replaceFirst(" .*", ""), line.replaceFirst(".* ", ""));
        }
        return new SameStatements(digests);
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** The history, in which each migration with the statements of a file has that checksum. */
    MigrationHistory aligned(MigrationHistory history, MigrationHistory files) {
        return new MigrationHistory(
                history.entries().stream()
                        .map(ran ->
                                files.entries().stream()
                                        .filter(file -> isSame(ran, file))
                                        .findFirst()
                                        .orElse(ran))
                        .toList());
    }

    private boolean isSame(Entry ran, Entry file) {
        var digest = digests.get(key(ran));
        return ran.state() == State.APPLIED
                && ran.withChecksum(file.checksum()).equals(file)
                && digest != null
                && digest.equals(digests.get(key(file)));
    }

    private static String key(Entry migration) {
        return migration.version() + "/" + migration.checksum();
    }
}
