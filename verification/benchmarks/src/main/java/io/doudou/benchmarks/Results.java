package io.doudou.benchmarks;

import com.sun.management.OperatingSystemMXBean;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tables in {@code verification/benchmarks/RESULTS.md}. A comment behind each figure has its
 * name, and each section has the date of its latest measurement.
 */
final class Results {

    private static final Path FILE = Path.of("verification/benchmarks/RESULTS.md");
    private static final Pattern FIGURE = Pattern.compile("[^ |]+(<!--([a-z0-9._]+)-->)");
    private static final Pattern SECTION = Pattern.compile("(?m)^(?=## )");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final MathContext DIGITS = new MathContext(3);
    private static final int WITHOUT_FRACTION = 1000;

    /** The share of all processors that other processes may use on a machine that is idle. */
    private static final double IDLE_SHARE_MAX = 0.15;

    private static final Duration IDLE_SAMPLE = Duration.ofSeconds(1);

    /** Servers that have just been stopped may still use a sample or two. */
    private static final int IDLE_SAMPLES_MAX = 3;

    private Results() {}

    /**
     * The entry point for benchmarks with their own class path, which run this source file
     * directly. The arguments are lines as for {@link #save}; none only checks the machine.
     */
    public static void main(String[] lines) throws IOException {
        save(List.of("--record"), List.of(lines));
    }

    /**
     * Writes results into the tables when the arguments ask for it with {@code --record}.
     *
     * @param lines those of the form {@code name=value} are results
     * @throws IllegalStateException when the machine is busy
     */
    static void save(List<String> arguments, List<String> lines) throws IOException {
        if (arguments.contains("--record")) {
            requireIdleMachine();
            var today = LocalDate.now(ZoneId.systemDefault());
            Files.writeString(FILE, updated(Files.readString(FILE), today, lines));
        }
    }

    /** Called before and after a run that is to be recorded. */
    static void requireIdleMachine() {
        var share = shareOfOthers();
        for (int i = 1; i < IDLE_SAMPLES_MAX && share > IDLE_SHARE_MAX; i++) {
            share = shareOfOthers();
        }
        requireIdle(share);
    }

    static void requireIdle(double shareOfOthers) {
        if (shareOfOthers > IDLE_SHARE_MAX) {
            throw new IllegalStateException(
                    "nothing is recorded, because other processes use %.0f %% of the processors; stop them, or leave out --record"
                            .formatted(100 * shareOfOthers));
        }
    }

    /** Both loads are means since they were last read. */
    private static double shareOfOthers() {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        system.getCpuLoad();
        system.getProcessCpuLoad();
        LockSupport.parkNanos(IDLE_SAMPLE.toNanos());
        return system.getCpuLoad() - system.getProcessCpuLoad();
    }

    /** The text with new results in the cells that have their names; other cells stay. */
    static String updated(String text, LocalDate today, List<String> lines) {
        var results =
                lines.stream()
                        .filter(line -> line.matches("[a-z0-9._]+=[0-9.]+"))
                        .map(line -> line.split("="))
                        .collect(Collectors.toMap(part -> part[0], part -> rounded(part[1])));
        return SECTION.splitAsStream(text)
                .map(section -> updated(section, today, results))
                .collect(Collectors.joining());
    }

    private static String updated(String section, LocalDate today, Map<String, String> results) {
        if (FIGURE.matcher(section)
                .results()
                .noneMatch(cell -> results.containsKey(cell.group(2)))) {
            return section;
        }
        var dated = DATE.matcher(section).replaceAll(today.toString());
        return FIGURE.matcher(dated)
                .replaceAll(cell ->
                        results.containsKey(cell.group(2))
                                ? results.get(cell.group(2)) + "$1"
                                : "$0");
    }

    private static String rounded(String value) {
        var number = new BigDecimal(value);
        return number.doubleValue() >= WITHOUT_FRACTION
                ? String.format(Locale.ROOT, "%,.0f", number)
                : number.round(DIGITS).stripTrailingZeros().toPlainString();
    }
}
