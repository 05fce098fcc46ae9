package io.doudou.cli.shell;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes to the terminal. Colours and progress are shown on an interactive terminal only.
 * Thread-safe; lines are not mixed.
 */
public final class Terminal {

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean interactive;
    private final boolean unicode;
    private final InstantSource clock;

    /**
     * @param interactive whether the terminal is interactive: colours and moving progress
     * @param unicode whether it can show characters outside ASCII
     */
    public Terminal(
            PrintWriter out,
            PrintWriter err,
            boolean interactive,
            boolean unicode,
            InstantSource clock) {
        this.out = out;
        this.err = err;
        this.interactive = interactive;
        this.unicode = unicode;
        this.clock = clock;
    }

    /** The terminal of this process. Setting {@code NO_COLOR} turns off colours and progress. */
    public static Terminal system(Map<String, String> environment) {
        var console = Optional.ofNullable(System.console());
        var interactive =
                console.filter(it -> it.isTerminal()).isPresent()
                        && environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !"dumb".equals(environment.get("TERM"));
        return new Terminal(
                writer(System.out),
                writer(System.err),
                interactive,
                supportsUnicode(System.out.charset()),
                InstantSource.system());
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, stream.charset());
    }

    private static boolean supportsUnicode(Charset charset) {
        return charset.newEncoder().canEncode('\u2713');
    }

    public boolean isInteractive() {
        return interactive;
    }

    public PrintWriter out() {
        return out;
    }

    public PrintWriter err() {
        return err;
    }

    public synchronized void line(String text) {
        out.println(text);
        out.flush();
    }

    public void blank() {
        line("");
    }

    /** Prints a warning to the error output. */
    public synchronized void warning(String text) {
        // A step's progress line may be animating at the same time.
        err.println((interactive ? "\r\033[K" : "") + styled("33", "warning: ") + text);
        err.flush();
    }

    /** Prints why the command failed to the error output. */
    public synchronized void failure(String text) {
        err.println(styled("31", "doudou: ") + text);
        err.flush();
    }

    /** Prints details of a failure to the error output. */
    public synchronized void detail(String text) {
        err.println(text);
        err.flush();
    }

    /** Prints that a step was done. */
    public void done(String text) {
        line(green(tick()) + " " + text);
    }

    /** Begins a slow step. The caller closes it. */
    public Step step(String text) {
        return new Step(this, text, clock);
    }

    public String bold(String text) {
        return styled("1", text);
    }

    public String dim(String text) {
        return styled("2", text);
    }

    public String green(String text) {
        return styled("32", text);
    }

    public String cyan(String text) {
        return styled("36", text);
    }

    public String red(String text) {
        return styled("31", text);
    }

    /** A text in one of a few colours, which repeat as the number grows. */
    public String coloured(int number, String text) {
        var codes = List.of("36", "35", "32", "34", "33", "96", "95", "92", "94");
        return styled(codes.get(number % codes.size()), text);
    }

    /** A check mark, in ASCII if the terminal cannot show it. */
    String tick() {
        return unicode ? "\u2713" : "ok";
    }

    String cross() {
        return unicode ? "\u2717" : "failed";
    }

    /** The frame of a progress animation. */
    String spinnerFrame(long tenths) {
        var frames = unicode ? "\u280b\u2819\u2838\u2834\u2826\u2807" : "|/-\\";
        return String.valueOf(frames.charAt((int) (tenths % frames.length())));
    }

    /** Replaces the current line; for interactive terminals only. */
    synchronized void replace(String text) {
        out.print("\r\033[K" + text);
        out.flush();
    }

    private String styled(String code, String text) {
        return interactive ? "\033[" + code + "m" + text + "\033[0m" : text;
    }
}
