package io.doudou.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Terminal;

import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;

class MergedLogTest {

    @Test
    void everyLineHasItsSourceAndNoControlCharacterButTabs() {
        assertThat(printed(false, "a\033[2J\rorders | b\n\tat Main"))
                .containsExactly("mail   | a?[2J?orders | b", "mail   | \tat Main");
    }

    @Test
    void onlyTheNameHasAColourOnATerminal() {
        assertThat(printed(true, "\033[31msent"))
                .containsExactly("\033[35mmail   |\033[0m ?[31msent");
    }

    private static List<String> printed(boolean interactive, String text) {
        var output = new StringWriter();
        var out = new PrintWriter(output);
        var log = new MergedLog(new Terminal(out, out, interactive, true, () -> Instant.EPOCH));
        log.add("orders");
        log.print("mail", text);
        return output.toString().lines().toList();
    }
}
