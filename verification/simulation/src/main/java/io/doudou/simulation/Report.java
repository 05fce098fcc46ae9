package io.doudou.simulation;

import io.doudou.gossip.Profile;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;

/** Prints the measurements of {@link ClusterMeasurements} beside the papers' predictions. */
final class Report {

    /** The memory of one entry of a member list, as measured with 1,000 nodes. */
    private static final int ROW_BYTES = 140;

    /** Memory for packets on their way, and for garbage collection. */
    private static final long SPARE_BYTES = 500_000_000L;

    private static final double LOSS = 0.1;

    /** Larger clusters are not measured with loss: hundreds of suspicions at any time. */
    private static final int LOSSY_MAX = 100;

    private final Formatter out;
    private final Progress progress;

    Report(PrintStream out, Progress progress) {
        this.out = new Formatter(out, Locale.ROOT);
        this.progress = progress;
    }

    /** Measures each size; for sizes that do not fit into the heap, prints how much they need. */
    int figures(List<Integer> sizes) {
        boolean fit = true;
        for (int size : sizes) {
            long needed = (long) size * size * ROW_BYTES + SPARE_BYTES;
            if (needed > Runtime.getRuntime().maxMemory()) {
                fit = false;
                printTooLarge(size, needed);
            } else {
                figures(size, 0);
                if (size <= LOSSY_MAX) {
                    figures(size, LOSS);
                }
            }
        }
        return fit ? 0 : 1;
    }

    private void printTooLarge(int size, long needed) {
        out.format(
                "%,d nodes need %.1f GB of heap, as each keeps a row of about %d bytes for each"
                        + " other; there are %.1f%n",
                size, needed / 1e9, ROW_BYTES, Runtime.getRuntime().maxMemory() / 1e9);
    }

    int picture(String file) throws IOException {
        Files.writeString(Path.of(file), new Picture(progress).draw());
        out.format("drawn: %s%n", file);
        return 0;
    }

    private static int repeats(int size) {
        return size <= 100 ? 50 : size <= 2_000 ? 10 : 3;
    }

    private void figures(int size, double loss) {
        progress.show(size + " nodes, loss " + loss + " ...");
        var result =
                new ClusterMeasurements(1, Profile.STANDARD, loss, size, repeats(size)).measure();
        progress.show("");
        out.format("%,d nodes, %.0f %% loss%n", size, 100 * loss);
        printIdle(result.idle());
        out.format("  %48s %22s%n", "the first one knows", "all know");
        out.format("  %-24s %11s %11s %11s %11s%n", "after", "median", "p99", "median", "p99");
        spread("a crash of the process", result.crash());
        spread("the loss of the machine", result.vanish());
        spread("a leave", result.leave());
        spread("a join", result.join());
        predictions(new Predictions(Profile.STANDARD, size));
        out.format("%n");
    }

    private void printIdle(ClusterMeasurements.IdlePhase idle) {
        out.format("  converged %.2f s after the start phase%n", idle.formedSeconds());
        out.format(
                "  forming and resting took %.1f s, and %.1f s of CPU%n",
                idle.wallSeconds(), idle.cpuSeconds());
        out.format(
                "  meanwhile %d false suspicions, %d false deaths%n",
                idle.falseSuspicions(), idle.falseDeaths());
        out.format(
                "  at rest %.0f bytes of datagrams and %.0f of connections per node and second%n",
                idle.packetBytes(), idle.streamBytes());
        out.format("  %.0f KB of heap per node%n", idle.heapBytes() / 1024);
    }

    private void spread(String what, ClusterMeasurements.Spread spread) {
        out.format(
                "  %-24s %9.2f s %9.2f s %9.2f s %9.2f s%n",
                what,
                ClusterMeasurements.Spread.quantile(spread.first(), 0.5),
                ClusterMeasurements.Spread.quantile(spread.first(), 0.99),
                ClusterMeasurements.Spread.quantile(spread.all(), 0.5),
                ClusterMeasurements.Spread.quantile(spread.all(), 0.99));
    }

    private void predictions(Predictions predictions) {
        out.format("  the papers%n");
        out.format(
                "    first failed probe (SWIM 3.1)        %.2f s on average%n",
                predictions.detectionSeconds());
        out.format(
                "    suspicion          (Lifeguard 4.2)   %.2f to %.2f s%n",
                predictions.suspicionMinSeconds(), predictions.suspicionMaxSeconds());
        out.format(
                "    dissemination      (SWIM 4.1)        %.2f s%n",
                predictions.disseminationSeconds());
    }
}
