package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Output;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Shell.MissingProgram;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs {@code kubectl} against one context and namespace, with the user's own configuration. */
public final class Kubectl {

    /** Matches kubectl's log lines, which accompany its human-readable message. */
    private static final Pattern LOG_LINE = Pattern.compile("[EWI]\\d{4} .*|\\s*");

    private static final Pattern UNREACHABLE =
            Pattern.compile(
                    "was refused - did you specify|Unable to connect to the server|dial tcp"
                            + "|context deadline exceeded|Client.Timeout exceeded");

    private static final Pattern UNAUTHORIZED =
            Pattern.compile("must be logged in to the server|Unauthorized");

    private static final Pattern NO_NAMESPACE = Pattern.compile("namespaces \"[^\"]*\" not found");

    /** The timeout for {@code get}, which kubectl tries five times. Other commands have none. */
    private static final List<String> GET_TIMEOUT = List.of("--request-timeout=10s");

    private static final int ERRORS_MAX = 10;

    private static final TreeParser PARSER = TreeParser.lenient();

    private final Shell shell;
    private final Path folder;
    private final List<String> flags;
    private final KubeTarget target;

    /**
     * The target of the commands.
     *
     * @param context the name of the cluster and login in the user's configuration
     */
    public record KubeTarget(String context, String namespace) {

        /** A description, such as {@code cluster kind-shop, namespace default}. */
        public String text() {
            return "cluster " + context + ", namespace " + namespace;
        }
    }

    private Kubectl(Shell shell, Path folder, KubeTarget target) {
        this.shell = shell;
        this.folder = folder;
        this.target = target;
        this.flags = List.of("--context=" + target.context(), "--namespace=" + target.namespace());
    }

    /**
     * Resolves the context and namespace once, so that all commands go there even if the user
     * switches contexts meanwhile.
     *
     * @param context empty for the current context
     * @throws Failure if there is no such context
     */
    public static Kubectl of(Shell shell, Path folder, Optional<String> context) {
        var view = Program.in(folder, "kubectl", "config", "view", "--minify", "-o", "json");
        var command =
                view.with(context.map(name -> List.of("--context=" + name)).orElse(List.of()));
        var result = runFirst(shell, command);
        if (!result.succeeded()) {
            throw new Failure(
                    context.map(name -> "kubectl has no context '" + name + "'")
                                    .orElse("kubectl has no current context")
                            + "; kubectl config get-contexts lists them, --context chooses one",
                    errorLines(result));
        }
        var configuration = json(command, result);
        var contexts = configuration.at("contexts").elements();
        var own = contexts.isEmpty() ? "" : contexts.getFirst().at("context", "namespace").text();
        var target =
                new KubeTarget(
                        configuration.at("current-context").text(),
                        own.isEmpty() ? "default" : own);
        return new Kubectl(shell, folder, target);
    }

    private static Output runFirst(Shell shell, Program program) {
        try {
            return shell.runWithInput(program, "");
        } catch (MissingProgram missing) {
            throw new Failure(
                    Failure.TOOL_MISSING,
                    "there is no kubectl on the PATH",
                    List.of("  https://kubernetes.io/docs/tasks/tools/ says how to install it"));
        }
    }

    /** The same context with another namespace. */
    Kubectl in(String namespace) {
        return new Kubectl(shell, folder, new KubeTarget(target.context(), namespace));
    }

    public KubeTarget target() {
        return target;
    }

    /** A command with the context and the namespace. */
    public Program program(String... arguments) {
        var program = Program.in(folder, "kubectl").with(flags).with(List.of(arguments));
        return arguments[0].equals("get") ? program.with(GET_TIMEOUT) : program;
    }

    /** Runs a command; the caller looks at its status. */
    Output run(Program program) {
        return shell.runWithInput(program, "");
    }

    /**
     * Runs a command and returns its output.
     *
     * @throws Failure when it fails
     */
    String text(String... arguments) {
        return runChecked(program(arguments), "").output();
    }

    /**
     * Runs a command and parses its JSON output, which may be empty.
     *
     * @throws Failure when it fails
     */
    Json json(String... arguments) {
        var program = program(arguments).with(List.of("-o", "json"));
        return json(program, runChecked(program, ""));
    }

    /**
     * The objects of a file or a kustomization as an array. Removing an annotation is kubectl's way
     * to only read one.
     */
    Json parse(Path file) {
        var program =
                program(
                        "annotate",
                        "--local",
                        "--namespace=",
                        Files.isDirectory(file) ? "-k" : "-f",
                        file.toString(),
                        Ownership.ANNOTATION + "-",
                        "--output=jsonpath={@},");
        var result = run(program);
        if (!result.succeeded()) {
            throw new Failure(
                    "kubectl cannot read %s; correct it"
                            .formatted(Files.isDirectory(file) ? file : file.getFileName()),
                    errorLines(result));
        }
        return json(program, "[" + result.output().strip().replaceFirst(",$", "") + "]");
    }

    /** The cluster's versions of those objects that it has. */
    List<KubeObject> get(List<KubeObject> objects) {
        var names = objects.stream().map(KubeObject::withoutContent).toList();
        return exchange(names, "get", "-f", "-", "--ignore-not-found", "--show-managed-fields");
    }

    /** Whether the login has a permission, as {@code kubectl auth can-i} takes it. */
    boolean may(String... request) {
        return run(program("auth", "can-i").with(List.of(request))).succeeded();
    }

    /** All Deployments and StatefulSets of the namespace. */
    List<KubeObject> workloads() {
        return KubeObject.in(json("get", "deployments,statefulsets"));
    }

    /** All objects of a kind; empty if the login has no right to list them. */
    Optional<List<KubeObject>> listIfAllowed(String kind) {
        var program = program("get", kind, "-o", "json");
        var result = run(program);
        if (result.succeeded()) {
            return Optional.of(KubeObject.in(json(program, result)));
        }
        if (result.errors().contains("(Forbidden)")) {
            return Optional.empty();
        }
        throw failure(program, result);
    }

    /** Uses server-side apply, because kubectl confuses TCP and UDP ports of the same number. */
    List<KubeObject> apply(List<KubeObject> objects) {
        return exchange(objects, "apply", "--server-side", "--force-conflicts", "-f", "-");
    }

    /** Fails if {@link #apply} would. */
    void validate(List<KubeObject> objects) {
        exchange(
                objects,
                "apply",
                "--server-side",
                "--force-conflicts",
                "--dry-run=server",
                "-f",
                "-");
    }

    private List<KubeObject> exchange(List<KubeObject> objects, String... arguments) {
        if (objects.isEmpty()) {
            return List.of();
        }
        var program = program(arguments).with(List.of("-o", "json"));
        var printed =
                KubeObject.in(
                        json(program, runChecked(program, KubeObject.list(objects).compact())));
        return objects.stream().flatMap(it -> it.findIn(printed).stream()).toList();
    }

    /** The changes that {@link #apply} would make, in the format of diff. */
    String difference(List<KubeObject> objects) {
        if (objects.isEmpty()) {
            return "";
        }
        var program = program("diff", "--server-side", "--force-conflicts", "-f", "-");
        var result = shell.runWithInput(program, KubeObject.list(objects).compact());
        if (result.status() > 1) {
            throw failure(program, result);
        }
        return result.output();
    }

    /**
     * Merges a patch into an object. kubectl reads none from its input, and Windows mangles quotes
     * in arguments.
     */
    void patch(KubeObject object, Json patch) {
        try {
            var file = Files.createTempFile("doudou-patch", ".json");
            try {
                Files.writeString(file, patch.compact());
                text("patch", object.reference(), "--type=merge", "--patch-file=" + file);
            } finally {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new Failure("cannot write a temporary file: " + failure.getMessage(), failure);
        }
    }

    /** Deletes objects, and waits until their pods have ended. */
    void delete(List<KubeObject> objects, Duration timeout) {
        var names = KubeObject.list(objects.stream().map(KubeObject::withoutContent).toList());
        var limit = "--timeout=" + Math.max(1, timeout.toSeconds()) + "s";
        runChecked(
                program("delete", "-f", "-", "--ignore-not-found", "--cascade=foreground", limit),
                names.compact());
    }

    /** A count in the output; 0 if it is missing, because Kubernetes omits empty values. */
    static int number(Json value) {
        return value.text().matches("\\d{1,9}") ? Integer.parseInt(value.text()) : 0;
    }

    /**
     * Runs a command with this text on its standard input.
     *
     * @throws Failure when it fails
     */
    Output runChecked(Program program, String input) {
        var result = shell.runWithInput(program, input);
        if (!result.succeeded()) {
            throw failure(program, result);
        }
        return result;
    }

    /** Why a command failed, and what to do. */
    Failure failure(Program program, Output result) {
        return new Failure(failureMessage(program, result.errors()), errorLines(result));
    }

    private String failureMessage(Program program, String errors) {
        var cluster = "the cluster of context " + target.context();
        if (UNREACHABLE.matcher(errors).find()) {
            return cluster
                    + " does not respond; check that it is running and reachable from this machine,"
                    + " or choose another one with --context";
        }
        if (UNAUTHORIZED.matcher(errors).find()) {
            return cluster
                    + " does not accept your login; log in again, or choose another one with"
                    + " --context";
        }
        if (NO_NAMESPACE.matcher(errors).find()) {
            return ("there is no namespace %2$s; create it with kubectl"
                            + " --context=%1$s create namespace %2$s")
                    .formatted(target.context(), target.namespace());
        }
        if (errors.contains("the object has been modified")) {
            return "another program has changed the service meanwhile; let it finish, and run the"
                    + " command again";
        }
        return "'" + shortened(program) + "' failed";
    }

    /** The command line without the common options. */
    private String shortened(Program program) {
        var arguments = new ArrayList<>(program.command());
        arguments.removeAll(flags);
        arguments.removeAll(GET_TIMEOUT);
        return String.join(" ", arguments);
    }

    /** The human-readable lines of the error output. */
    static List<String> errorLines(Output result) {
        return result.errors()
                .lines()
                .filter(line -> !LOG_LINE.matcher(line).matches())
                .limit(ERRORS_MAX)
                .map(line -> "  " + line)
                .toList();
    }

    private static Json json(Program program, Output result) {
        return json(program, result.output().isBlank() ? "{}" : result.output());
    }

    private static Json json(Program program, String output) {
        try {
            return PARSER.parse(output);
        } catch (MalformedJsonException wrong) {
            throw new Failure(
                    "'" + program.text() + "' printed no JSON: " + wrong.getMessage(), wrong);
        }
    }
}
