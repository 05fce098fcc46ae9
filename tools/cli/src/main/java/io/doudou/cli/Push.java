package io.doudou.cli;

import io.doudou.cli.finding.FindingList;
import io.doudou.cli.kube.DeclaredOptions;
import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.pack.Commit;
import io.doudou.cli.pack.PackedService;
import io.doudou.cli.pack.ServiceImage;
import io.doudou.cli.pack.StaticContent;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.release.StricterRule;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the service's image, pushes it, and writes its name into the Kubernetes files. */
@Command(
        name = "push",
        header = "Build a container image, push it, and write the Kubernetes files.",
        description = {
            "",
            "Needs no Docker. The image has the service's jars, and neither sources nor .env. The",
            "login is that of `docker login`, or --user with DOUDOU_REGISTRY_PASSWORD.",
            "It renders the environment that GDD_ENV names, with the new image.",
            "At the root of a system, it pushes every service, with one tag.",
            "",
            "  doudou svc push -r registry.example.com/team",
            "  doudou svc push -r registry.example.com/team --runtime      starts in half the time",
            "  doudou svc push -r registry.example.com/team --one-process  one image for the"
                    + " system",
            ""
        })
final class Push implements Callable<Integer> {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("'v'yyyyMMddHHmmss");

    private static final Pattern LOCALHOST =
            Pattern.compile("(localhost|127(?:\\.\\d+)+)(:\\d+)?(/.*)?");

    private final CommandContext context;

    @Option(
            names = {"-r", "--repo"},
            required = true,
            paramLabel = "REPOSITORY",
            description = "Where images go, such as registry.example.com/team.")
    private String repository = "";

    @Option(
            names = {"-t", "--tag"},
            paramLabel = "TAG",
            description =
                    "A tag; may be repeated. Default: v and the time, such as v20261222104759.")
    private List<String> tags = List.of();

    @Option(
            names = "--pre",
            paramLabel = "PREFIX",
            description = "A prefix for the name of the image.")
    private String prefix = "";

    @Mixin private PackOptions packing = new PackOptions();

    @Option(
            names = "--base",
            paramLabel = "IMAGE",
            description =
                    "The base image. Default: "
                            + ServiceImage.BASE_WITH_JAVA
                            + "; "
                            + ServiceImage.BASE_WITHOUT_JAVA
                            + " with --runtime.")
    private Optional<String> base = Optional.empty();

    @Option(
            names = "--platform",
            split = ",",
            paramLabel = "OS/CPU,...",
            hideParamSyntax = true,
            description = "Such as linux/amd64,linux/arm64. Default: linux/amd64.")
    private List<String> platforms = List.of();

    @Option(names = "--user", paramLabel = "NAME", description = "The user name for the registry.")
    private Optional<String> user = Optional.empty();

    @Option(names = "--insecure", description = "Accept plain HTTP and unknown certificates.")
    private boolean insecure;

    Push(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var platforms = platforms();
        OneProcessBuild.refuseSingleService(context);
        boolean isOneProcess = packing.isOneProcess(context);
        var services = ProjectContracts.buildRelease(context);
        if (isOneProcess) {
            push(OneProcessBuild.of(context, services), platforms);
        } else {
            pushEach(services, platforms);
        }
        var findings = new FindingList(context.terminal(), context.environment());
        services.forEach(findings::addPods);
        findings.print();
        return 0;
    }

    private void push(OneProcessBuild system, List<String> platforms) {
        if (!isRendered(system.gateway())) {
            throw new Failure(
                    OneProcessBuild.FLAG
                            + " needs the files in deploy; run first: doudou svc render");
        }
        var rendering = new SystemBuild(context, system.services()).rendering(system);
        var checked = new Checked(system.gateway(), rendering.staticFolder(), rendering::write);
        push(checked, packing.pack(context, system, packing.hasRuntime()), tag(), platforms);
    }

    private void pushEach(List<Service> services, List<String> platforms) {
        if (OneProcessBuild.pushed(context).isPresent()) {
            context.terminal()
                    .warning(
                            "this splits the one process into its services; to keep it, push with "
                                    + OneProcessBuild.FLAG);
        }
        var rendered = services.stream().filter(this::isRendered).toList();
        var build =
                Optional.of(services)
                        .filter(_ -> !rendered.isEmpty())
                        .map(it -> new SystemBuild(context, it));
        var checked =
                services.stream()
                        .map(it ->
                                rendered.contains(it)
                                        ? checked(it, build.orElseThrow())
                                        : checked(it))
                        .toList();
        var tag = tag();
        checked.forEach(each -> push(each, pack(each.service()), tag, platforms));
    }

    /**
     * A service whose settings can be shipped.
     *
     * @param files writes its Kubernetes files for an image
     */
    private record Checked(
            Service service,
            Optional<Path> staticFolder,
            Function<String, List<Manifests.Written>> files) {}

    /** A single manifest stays in use until its environment is rendered. */
    private boolean isRendered(Service service) {
        var home = service.project().home();
        return Environment.of(home, context.environment()).exists()
                || (manifest(home).isEmpty()
                        && (!Environment.all(home).isEmpty()
                                || BuildDefaults.binds(
                                        StricterRule.RENDERED_DEPLOYMENT, context.folder())));
    }

    private Optional<Path> manifest(Path home) {
        return Manifests.existing(home, Manifests.serviceName(home), context.environment());
    }

    private static Checked checked(Service service, SystemBuild build) {
        var rendering = build.rendering(service);
        return new Checked(service, rendering.staticFolder(), rendering::write);
    }

    private Checked checked(Service service) {
        var home = service.project().home();
        var name = Manifests.serviceName(home);
        var plain =
                new Manifests(
                                home,
                                name,
                                context.environment(),
                                () -> options(service, DeclaredOptions::nonSecret))
                        .withLive(() -> options(service, DeclaredOptions::live))
                        .withDatabase(service.project().usesDatabase());
        var manifests = service.isGateway() ? plain.ofGateway() : plain;
        manifests.check().forEach(context.terminal()::warning);
        if (manifest(home).isEmpty() && !manifests.uncommitted().isEmpty()) {
            context.terminal()
                    .warning(
                            "the pods get %s from .env, which is for this machine; with doudou.defaults 0.6.0 they do not"
                                    .formatted(String.join(", ", manifests.uncommitted())));
        }
        return new Checked(service, manifests.staticFolder(), manifests::write);
    }

    private static Set<String> options(
            Service service, Function<DeclaredOptions, Set<String>> kind) {
        try (var options = DeclaredOptions.of(service)) {
            return kind.apply(options);
        }
    }

    private PackedService pack(Service service) {
        var name = Manifests.serviceName(service.project().home());
        // The class cache needs --runtime: it is valid only for the exact JVM that created it.
        return packing.pack(context, service, name, packing.hasRuntime());
    }

    private void push(Checked checked, PackedService packed, String tag, List<String> platforms) {
        var service = checked.service();
        var home = service.project().home();
        var image = repository.replaceFirst("/+$", "") + "/" + prefix + packed.name() + ":" + tag;
        var options = new ArrayList<>(options(service, packed, image, platforms));
        checked.staticFolder()
                .map(folder -> new ServiceImage(packed).options(new StaticContent(folder)))
                .ifPresent(options::addAll);
        var digest = new ImageProgram(context).push(image, options);
        context.terminal().line("  " + digest);
        // With the digest, a tag that is pushed again changes the files, and so is rolled out.
        SystemBuild.print(context, home, checked.files().apply(image + "@" + digest));
    }

    private List<String> platforms() {
        var own = "linux/" + (System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64");
        if (!packing.hasRuntime()) {
            return platforms.isEmpty() ? List.of("linux/amd64") : platforms;
        }
        if (!System.getProperty("os.name").equals("Linux")
                || !(platforms.isEmpty() || platforms.equals(List.of(own)))) {
            throw Failure.usageError(
                    "--runtime takes the JDK of this machine, so the image fits no other platform;"
                            + " leave it out to use the Java of the base image");
        }
        return List.of(own);
    }

    private String tag() {
        return tags.isEmpty()
                ? TIME.format(context.ticker().now().atZone(ZoneId.systemDefault()))
                : tags.getFirst();
    }

    private List<String> options(
            Service service, PackedService packed, String image, List<String> platforms) {
        var home = service.project().home();
        var arguments = new ArrayList<>(new ServiceImage(packed).options());
        arguments.addAll(List.of("--to", image, "--base", base.orElseGet(this::defaultBase)));
        tags.stream().skip(1).forEach(tag -> arguments.addAll(List.of("--tag", tag)));
        platforms.forEach(platform -> arguments.addAll(List.of("--platform", platform)));
        arguments.addAll(
                List.of("--cache", service.project().output().resolve("doudou/image").toString()));
        user.ifPresent(name -> arguments.addAll(List.of("--login", name)));
        if (insecure) {
            arguments.add("--insecure");
        }
        localHosts().forEach(host -> arguments.addAll(List.of("--insecure-host", host)));
        arguments.addAll(labels(service, home));
        return arguments;
    }

    private String defaultBase() {
        return packing.hasRuntime() ? ServiceImage.BASE_WITHOUT_JAVA : ServiceImage.BASE_WITH_JAVA;
    }

    /** As in Docker, a push to localhost needs no TLS. A base image from another machine does. */
    private List<String> localHosts() {
        if (!LOCALHOST.matcher(repository).matches()) {
            return List.of();
        }
        return Stream.concat(Stream.of(repository), base.stream())
                .map(LOCALHOST::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .toList();
    }

    private List<String> labels(Service service, Path home) {
        var commit = Commit.of(home, context.shell());
        var time = commit.time().toString();
        var prefix = "org.opencontainers.image.";
        var arguments = new ArrayList<>(List.of("--created", time));
        arguments.addAll(List.of("--label", prefix + "version", service.module().version()));
        arguments.addAll(List.of("--label", prefix + "created", time));
        if (!commit.revision().isEmpty()) {
            arguments.addAll(List.of("--label", prefix + "revision", commit.revision()));
        }
        return arguments;
    }
}
