package io.doudou.cli.project;

import io.doudou.comparison.Break;
import io.doudou.comparison.Changes;
import io.doudou.comparison.MovedRoute;
import io.doudou.comparison.NameComparison;
import io.doudou.contract.Contract;
import io.doudou.contract.StoredName;
import io.doudou.contract.WiringLine;
import io.doudou.release.CompiledDefaults;
import io.doudou.release.StricterRule;
import io.doudou.wiring.NamesInCode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The contract that a module has released, and that of its classes.
 *
 * @param file where the released one is, or would be
 * @param wiringInCode the lines that its code shows; empty unless it is a program of a system
 */
public record ModuleContract(
        Path file,
        Path classes,
        Contract released,
        Contract current,
        Optional<List<WiringLine>> wiringInCode) {

    /** The file, relative to the folder of a module. */
    public static final String PATH = "src/main/resources/" + Contract.FILE;

    /** The compiler's option that says how breaks are reported, without its value. */
    public static final String OPTION = "-Adoudou.contract=";

    /** The contracts of the modules of a project that is built. */
    public static List<ModuleContract> of(Project project) {
        return project.modules().stream().map(each -> of(each.folder(), each.classes())).toList();
    }

    /**
     * Reads both contracts.
     *
     * @throws Failure if the file is damaged
     */
    public static ModuleContract of(Path folder, Path classes) {
        try {
            return new ModuleContract(
                    folder.resolve(PATH),
                    classes,
                    released(folder),
                    Contract.compiled(classes),
                    Optional.empty());
        } catch (IOException | IllegalArgumentException broken) {
            throw new Failure(
                    "cannot read " + classes + ", so delete it: " + broken.getMessage(), broken);
        }
    }

    /** The content of the file of the module in this folder; empty if it has none. */
    public static Contract released(Path folder) {
        var file = folder.resolve(PATH);
        try {
            return Files.exists(file) ? Contract.read(file) : Contract.EMPTY;
        } catch (IllegalArgumentException damaged) {
            throw new Failure(String.valueOf(damaged.getMessage()), damaged);
        } catch (IOException broken) {
            throw new Failure("cannot read " + file + ": " + broken, broken);
        }
    }

    /** The same for a program of a system, whose file also records its wiring. */
    public ModuleContract withWiring(List<WiringLine> inCode) {
        boolean isRecorded =
                !released.wiring().isEmpty() || hasDefaultsOf(StricterRule.RENDERED_DEPLOYMENT);
        return isRecorded
                ? new ModuleContract(file, classes, released, current, Optional.of(inCode))
                : this;
    }

    /** Whether its file records anything. */
    public boolean isReleased() {
        return !released.isEmpty() || !released.names().isEmpty() || hasRecordedWiring();
    }

    private boolean hasRecordedWiring() {
        return released.wiring().stream().anyMatch(it -> !it.isOfUser());
    }

    /** Whether the module has, or had, anything to record. */
    public boolean hasContent() {
        return canBreak() || !wiring().isEmpty();
    }

    /** Whether it has, or had, more to record than its wiring. */
    public boolean canBreak() {
        return isReleased() || !current.isEmpty() || !next().names().isEmpty();
    }

    /** Whether its file lacks a change. That a later format would say more does not count. */
    public boolean isOutdated() {
        return !released.sections().equals(current.inFormat(released.format()).sections())
                || (hasNames() && !Set.copyOf(released.names()).equals(Set.copyOf(names())))
                || (!released.wiring().isEmpty() && !released.wiring().equals(wiring()));
    }

    private boolean hasNames() {
        return released.format() > Contract.FIRST_FORMAT && Files.exists(file);
    }

    /** Whether {@link #write} would record more than the file does. */
    public boolean hasNews() {
        var next = next();
        return !next.sections().equals(released.sections())
                || !next.names().equals(released.names())
                || !next.wiring().equals(released.wiring());
    }

    /** The changes of its interfaces and tables, as the compiler judges them. */
    public Changes changes() {
        return Changes.of(released, current, LocalDate.now(ZoneOffset.UTC));
    }

    /** The changes that must be accepted, with those of queues and jobs. */
    public List<Break> breaks() {
        var ofNames =
                released.names().isEmpty()
                        ? List.<Break>of()
                        : NameComparison.between(released.names(), names());
        return Stream.concat(changes().refused().stream(), ofNames.stream()).toList();
    }

    /** The names of queues and jobs in its code. */
    public List<StoredName> names() {
        try {
            return new NamesInCode().read(classes).names();
        } catch (IOException | IllegalArgumentException broken) {
            throw new Failure("cannot read " + classes + ", so delete it: " + broken, broken);
        }
    }

    private Contract next() {
        return new Contract(
                current.sections(),
                nextFormat(),
                released.isHttpOnly(),
                noted(released.accepted(), breaks()),
                noted(released.ordered(), changes().ordered()),
                names(),
                wiring());
    }

    /** The lines of its file that {@link #write} removes, because the code does not show them. */
    public List<WiringLine> droppedWiring() {
        var next = wiring();
        return released.wiring().stream().filter(it -> !next.contains(it)).toList();
    }

    private List<WiringLine> wiring() {
        return wiringInCode
                .map(it -> WiringLine.updated(released.wiring(), it))
                .orElse(released.wiring());
    }

    private static List<String> noted(List<String> earlier, List<Break> more) {
        return Stream.concat(earlier.stream(), more.stream().map(Break::summary)).toList();
    }

    /** A project that has not raised its defaults may go back to a release that reads only 1. */
    private int nextFormat() {
        return hasNames() || hasDefaultsOf(StricterRule.CONTRACT_RULES)
                ? current.knownFormat()
                : Contract.FIRST_FORMAT;
    }

    /** Whether its classes were compiled with defaults that have this rule. */
    public boolean hasDefaultsOf(StricterRule rule) {
        try {
            return CompiledDefaults.bindIn(classes, rule);
        } catch (IOException broken) {
            throw new Failure("cannot read " + classes + ", so delete it: " + broken, broken);
        }
    }

    /** Releases the current contract, and lists its breaks as accepted. */
    public void write() {
        write(List.of());
    }

    /** As above, and notes the routes that other services have taken over. */
    public void write(List<MovedRoute> moved) {
        var next = next();
        var notes =
                Stream.concat(next.ordered().stream(), moved.stream().map(MovedRoute::summary))
                        .toList();
        write(
                new Contract(
                                next.sections(),
                                next.format(),
                                next.isHttpOnly(),
                                noted(released.accepted(), breaksBeside(moved)),
                                notes,
                                next.names(),
                                next.wiring())
                        .text());
    }

    /** The breaks that these moves do not explain. */
    public List<Break> breaksBeside(List<MovedRoute> moved) {
        return breaks().stream()
                .filter(it -> moved.stream().noneMatch(move -> move.explains(it)))
                .toList();
    }

    /**
     * Its routes, tables and queues that one of these modules has now, and that would be breaks
     * otherwise.
     */
    public List<MovedRoute> movedTo(List<ModuleContract> all) {
        var breaks = breaks();
        var routes =
                MovedRoute.find(
                        released,
                        current,
                        all.stream().map(ModuleContract::current).toList(),
                        LocalDate.now(ZoneOffset.UTC));
        var queues =
                released.names().isEmpty()
                        ? Stream.<MovedRoute>empty()
                        : all.stream().flatMap(ModuleContract::newQueues);
        return Stream.concat(routes.stream(), queues)
                .filter(move -> breaks.stream().anyMatch(move::explains))
                .distinct()
                .toList();
    }

    /** A queue that it had before is another one with the same name, of another topic. */
    private Stream<MovedRoute> newQueues() {
        return names().stream()
                .filter(it -> it.kind() == StoredName.Kind.QUEUE && !released.names().contains(it))
                .map(it -> new MovedRoute(it.toString(), ""));
    }

    /**
     * What has changed in the routes that it has removed, and that one of these modules has now.
     */
    public List<String> changesOfMoved(List<ModuleContract> all) {
        return breaks().stream().anyMatch(Break::isRemoval)
                ? MovedRoute.changesOnTheWay(
                        released,
                        all.stream().map(ModuleContract::current).toList(),
                        LocalDate.now(ZoneOffset.UTC))
                : List.of();
    }

    /** Replaces the file. */
    public void write(String text) {
        try {
            boolean hasCrlf =
                    Files.exists(file)
                            && new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                                    .contains("\r\n");
            FileTree.write(file, hasCrlf ? text.replace("\n", "\r\n") : text);
            // The classes may be packed without another build.
            if (Files.exists(classes.resolve(Contract.FILE))) {
                Files.write(classes.resolve(Contract.FILE), Files.readAllBytes(file));
            }
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }

    /**
     * Our builds tolerate breaks. Maven must not take their classes for checked, and package them.
     */
    static void recheckInMaven(Module module) {
        if (Files.exists(module.folder().resolve(PATH)) && !isIntact(module)) {
            MavenState.invalidate(module);
        }
    }

    private static boolean isIntact(Module module) {
        try {
            return of(module.folder(), module.classes()).changes().refused().isEmpty();
        } catch (Failure damaged) {
            return false; // The compiler reports it.
        }
    }

    /** Maven notices no change of a resource, but the field numbers come from this one. */
    static void recompileIfChanged(Module module) {
        var file = module.folder().resolve(PATH);
        if (Files.exists(file) && Build.modified(file).compareTo(lastBuild(module)) >= 0) {
            MavenState.invalidate(module);
        }
    }

    private static FileTime lastBuild(Module module) {
        return Files.exists(module.startStamp())
                ? Build.modified(module.startStamp())
                : FileTime.fromMillis(0);
    }
}
