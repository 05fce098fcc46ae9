package io.doudou.management.console;

import com.sun.management.HotSpotDiagnosticMXBean;

import io.doudou.codec.tree.Json;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** All threads of this JVM, virtual ones too. Those with the same state and stack are one group. */
final class ThreadDump {

    private static final Pattern HEAD =
            Pattern.compile("#\\d+ \"(.*)\"( virtual)?(?: ([A-Z_]+))?(?: \\S+)?");
    private static final int GROUPS_MAX = 200;
    private static final int FRAMES_MAX = 100;
    private static final int NAMES_MAX = 3;

    private record Kind(String state, boolean isVirtual, List<String> frames) {

        /** A virtual thread that runs comes first, because it may be the one that computes. */
        int rank() {
            return state.equals("RUNNABLE") && isVirtual ? 0 : state.equals("BLOCKED") ? 1 : 2;
        }
    }

    private static final class Group {
        private final Set<String> names = new TreeSet<>();
        private int count;
    }

    private final Map<Kind, Group> groups = new HashMap<>();

    private ThreadDump() {}

    /** The JDK lists virtual threads only into a file. */
    static Json take() throws IOException {
        var folder = DiagnosisFolder.create();
        try (folder) {
            var file = folder.path().resolve("threads.txt");
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpThreads(
                            file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
            try (var lines = Files.newBufferedReader(file)) {
                return new ThreadDump().read(lines).json();
            }
        }
    }

    private ThreadDump read(BufferedReader lines) throws IOException {
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            var head = HEAD.matcher(line);
            if (head.matches()) {
                add(
                        head.group(1),
                        new Kind(
                                Objects.requireNonNullElse(head.group(3), ""),
                                head.group(2) != null,
                                frames(lines)));
            }
        }
        return this;
    }

    /** Leaves out the lines about locks, whose addresses would make each stack another one. */
    private static List<String> frames(BufferedReader lines) throws IOException {
        var frames = new ArrayList<String>();
        for (var line = lines.readLine();
                line != null && !line.isBlank();
                line = lines.readLine()) {
            if (frames.size() < FRAMES_MAX && !line.strip().startsWith("-")) {
                frames.add(line.strip().replaceFirst("^at ", ""));
            }
        }
        return frames;
    }

    private void add(String name, Kind kind) {
        if (kind.frames().stream().anyMatch(it -> it.contains(ThreadDump.class.getName()))) {
            return;
        }
        var group = groups.computeIfAbsent(kind, _ -> new Group());
        group.count++;
        if (group.names.size() < NAMES_MAX && !name.isEmpty()) {
            group.names.add(name);
        }
    }

    private Json json() {
        var listed =
                groups.entrySet().stream()
                        .sorted(
                                Comparator.comparingInt(
                                                (Map.Entry<Kind, Group> it) -> it.getKey().rank())
                                        .thenComparingInt(it -> -it.getValue().count))
                        .limit(GROUPS_MAX)
                        .map(it ->
                                Json.object()
                                        .put("count", it.getValue().count)
                                        .put("state", it.getKey().state())
                                        .put("virtual", it.getKey().isVirtual())
                                        .put("names", String.join(", ", it.getValue().names))
                                        .put("stack", String.join("\n", it.getKey().frames())));
        return Json.object()
                .put("threads", groups.values().stream().mapToInt(it -> it.count).sum())
                .put("groups", listed.toList());
    }
}
