package io.doudou.nats;

import io.doudou.option.Settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes users of a server from the manual's table of rights, so that tests have exactly those. */
final class ManualRights {

    private static final Path PAGE = Path.of("../../docs/integrations/nats.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private ManualRights() {}

    /** An entry of {@code users} with the rights in the rows that begin with these words. */
    static String user(String name, String... rows) {
        return "{ user: %s, password: pw, permissions: { publish: [%s], subscribe: [%s] } }\n"
                .formatted(name, subjects(2, rows), subjects(3, rows));
    }

    static Settings login(Settings settings, String name) {
        return settings.with(NatsOptions.USER, name).with(NatsOptions.PASSWORD, "pw");
    }

    private static String subjects(int column, String... rows) {
        var wanted = List.of(rows);
        return table().lines()
                .filter(line -> wanted.stream().anyMatch(row -> line.startsWith("| " + row)))
                .flatMap(line -> CODE.matcher(line.split("\\|", -1)[column]).results())
                .map(ManualRights::quoted)
                .collect(Collectors.joining(", "));
    }

    private static String quoted(MatchResult subject) {
        return '"' + subject.group(1) + '"';
    }

    private static String table() {
        try {
            var page = Files.readString(PAGE);
            int start = page.indexOf("## Permissions");
            return page.substring(start, page.indexOf("\n## ", start));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
