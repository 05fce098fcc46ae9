package io.doudou.cli;

import io.doudou.cli.project.Failure;

import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The flags of go-doudou's {@code svc http}. Those that change the wire become options of the
 * compiler; the others ask for what the compiler always does.
 */
final class GoFlags {

    @Option(
            names = {"-o", "--omitempty"},
            description = "Leave null, empty, 0 and false out of JSON. Saved in pom.xml.")
    private boolean omitEmpty;

    @Option(
            names = "--case",
            paramLabel = "NAMES",
            description = "lowerCamel (userId) or snake (user_id) in JSON. Saved in pom.xml.")
    private String names = "";

    @Option(
            names = {"-r", "--routePattern"},
            paramLabel = "0|1",
            description = "0 for /page/users, 1 for /userservice/pageusers. Saved in pom.xml.")
    private String routePattern = "";

    @Option(names = "--handler", hidden = true)
    private boolean handler;

    @Option(names = "--doc", hidden = true)
    private boolean doc;

    @Option(
            names = {"-c", "--client"},
            hidden = true)
    private String language = "";

    @Option(
            names = {"-e", "--env"},
            hidden = true)
    private String setting = "";

    /** The options of the compiler that the flags ask for, such as {@code doudou.case}. */
    Map<String, String> conventions() {
        var options = new LinkedHashMap<String, String>();
        if (omitEmpty) {
            options.put("doudou.omitEmpty", "true");
        }
        switch (names) {
            case "" -> {}
            case "lowerCamel" -> options.put("doudou.case", "camel");
            case "snake" -> options.put("doudou.case", "snake");
            default -> throw invalid("--case", names, "lowerCamel or snake");
        }
        switch (routePattern) {
            case "" -> {}
            case "0", "1" -> options.put("doudou.routePattern", routePattern);
            default -> throw invalid("--routePattern", routePattern, "0 or 1");
        }
        return options;
    }

    private static Failure invalid(String flag, String value, String valid) {
        return Failure.usageError("%s is '%s', but must be %s".formatted(flag, value, valid));
    }

    /** A line for each flag that has nothing to do in Java. */
    List<String> remarks() {
        var lines = new ArrayList<String>();
        if (handler) {
            lines.add("--handler is not needed: the compiler writes the routes");
        }
        if (language.equals("java")) {
            lines.add("--client is not needed: the compiler writes the client");
        } else if (!language.isEmpty()) {
            lines.add(
                    "--client: the compiler writes a client in Java; generate one in %s from openapi.json"
                            .formatted(language));
        }
        if (doc) {
            lines.add("--doc is not needed: openapi.json is always written");
        }
        if (!setting.isEmpty()) {
            lines.add(
                    "--env is not needed: application.client(\"%s\") reads that setting"
                            .formatted(setting));
        }
        return lines;
    }
}
