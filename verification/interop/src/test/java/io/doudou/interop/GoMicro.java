package io.doudou.interop;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The go-micro releases that Java nodes must work with: programs in {@code src/test/go}, whose
 * first argument selects their role. Each is built at its first use.
 */
enum GoMicro {
    /** Release 5, as it is today. */
    MICRO5,
    /** Release 1.18, the last of major version 1. */
    MICRO1;

    private static final String PATH_5 = "go-micro.dev/v5";
    private static final String PATH_1 = "github.com/micro/go-micro";

    /** The command that runs a role: {@code serve -name greeter}. */
    List<String> command(String role, String... arguments) {
        var command = new ArrayList<>(List.of(program().toString(), role));
        command.addAll(Arrays.asList(arguments));
        return command;
    }

    synchronized Path program() {
        return switch (this) {
            case MICRO5 -> new GoBuild("micro5").folder("micro5").program();
            case MICRO1 ->
                    new GoBuild("micro1")
                            .folder("micro5", source -> source.replace(PATH_5, PATH_1))
                            .folder("micro1")
                            .program();
        };
    }
}
