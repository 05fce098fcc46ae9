package io.doudou.image;

import io.doudou.testkit.JavaLauncher;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A new project that the command line pushes to a real registry. */
final class ShippedProject implements AutoCloseable {

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    /** The command; the benchmark names the one that users start. */
    private static final Optional<String> COMMAND =
            Optional.ofNullable(System.getProperty("doudou.command"));

    /** Matches the entries of this test's class path that a service needs. */
    private static final String LIBRARIES =
            ".*/(target|io/doudou|io/netty|io/prometheus|com/fasterxml/jackson/core/jackson-core|jakarta"
                + "|org/jspecify)/.*";

    private final Path folder;
    private final Path home;
    private final RegistryServer registry;
    private final CountingProxy proxy;

    private ShippedProject(Path folder) throws IOException {
        this.folder = folder;
        this.home = folder.resolve("shop");
        this.registry = RegistryServer.start();
        this.proxy = new CountingProxy(registry.port());
    }

    /** Creates and commits it. */
    static ShippedProject create(Path folder) throws IOException, InterruptedException {
        var project = new ShippedProject(folder);
        project.pushBase();
        run(folder, "doudou", "svc", "init", "shop");
        project.listLibraries();
        project.run("doudou", "svc", "contract");
        // The first push must still compile, because a benchmark times it.
        Files.delete(project.home.resolve("service/target/doudou/built"));
        project.run("git", "add", ".");
        project.run("git", "-c", "user.name=a", "-c", "user.email=a@b", "commit", "-qm", "Begin");
        return project;
    }

    /** Pushes a base image with this machine's C library, which its Java runtime needs. */
    private void pushBase() throws IOException, InterruptedException {
        var libraries = folder.resolve("base");
        var java = Path.of(System.getProperty("java.home"), "lib/server/libjvm.so").toString();
        for (var line : run(folder, "ldd", java)) {
            var file = line.replaceFirst(".* => ", "").strip().replaceFirst(" .*", "");
            if (file.startsWith("/")) {
                var copy = libraries.resolve(file.substring(1));
                Files.createDirectories(copy.getParent());
                Files.copy(Path.of(file), copy);
            }
        }
        var arguments = new ArrayList<>(List.of("--base", "scratch", "--platform", "linux/amd64"));
        arguments.addAll(List.of("--to", registry.image("base:1"), "--insecure"));
        arguments.addAll(List.of("--login", RegistryServer.USER, "--user", "0", "--folder", "/"));
        arguments.addAll(List.of("--created", "2000-01-01T00:00:00Z"));
        arguments.addAll(List.of("--cache", folder.resolve("cache").toString()));
        arguments.addAll(List.of("--layer", "libraries", libraries.toString(), "/"));
        var password = Map.of(ImageSpec.PASSWORD, RegistryServer.PASSWORD);
        if (ImageMain.run(arguments, password, System.out) != 0) {
            throw new IOException("the base was not pushed");
        }
    }

    /** Writes the library lists that Maven would write. */
    private void listLibraries() throws IOException {
        var lines =
                Arrays.stream(CLASS_PATH.split(File.pathSeparator))
                        .filter(it -> Files.isDirectory(Path.of(it)) || it.matches(LIBRARIES))
                        .map(it -> "   group:name:jar:1:compile:" + it)
                        .toList();
        var api = "   group:api:jar:1:compile:" + home.resolve("api/target/classes");
        for (var module : List.of(".", "api", "service")) {
            var list = home.resolve(module).resolve("target/doudou/libraries");
            var more = module.equals("service") ? Stream.of(api) : Stream.<String>of();
            Files.createDirectories(list.getParent());
            Files.write(list, Stream.concat(lines.stream(), more).toList());
        }
    }

    /** Returns what the command printed. */
    List<String> push(String tag) throws IOException, InterruptedException {
        return run(
                "doudou",
                "svc",
                "push",
                "--runtime",
                "--repo=127.0.0.1:" + proxy.port() + "/team",
                "--tag=" + tag,
                "--base=127.0.0.1:" + proxy.port() + "/base:1",
                "--user=" + RegistryServer.USER);
    }

    /** Replaces a text in the service's class. */
    void edit(String before, String after) throws IOException {
        var code = home.resolve("service/src/main/java/shop/service/ShopImpl.java");
        Files.writeString(code, Files.readString(code).replace(before, after));
    }

    PulledImage pull(String tag, Path root) throws IOException, InterruptedException {
        return PulledImage.pull(registry, "team/shop", tag, root);
    }

    String digest(String tag) throws IOException, InterruptedException {
        return registry.digest("team/shop", tag);
    }

    /** The compressed bytes that a machine without any of the layers downloads. */
    long size(String tag) throws IOException, InterruptedException {
        return PulledImage.layers(registry, "team/shop", tag)
                .mapToLong(layer -> layer.get("size").longValue())
                .sum();
    }

    /** The bytes that went to the registry since the last call. */
    long sent() {
        return proxy.sent();
    }

    Path home() {
        return home;
    }

    /** Runs a program in the project and returns what it printed. */
    List<String> run(String... arguments) throws IOException, InterruptedException {
        return run(home, arguments);
    }

    private static List<String> run(Path where, String... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(arguments));
        if (arguments[0].equals("doudou") && COMMAND.isPresent()) {
            command.set(0, COMMAND.get());
        } else if (arguments[0].equals("doudou")) {
            var image = "-Ddoudou.image=" + CLASS_PATH;
            command.removeFirst();
            command.addAll(0, JavaLauncher.plainCommand("io.doudou.cli.Doudou", image));
        }
        var builder = new ProcessBuilder(command).directory(where.toFile());
        builder.environment().put(ImageSpec.PASSWORD, RegistryServer.PASSWORD);
        var process = builder.redirectErrorStream(true).start();
        var lines = process.inputReader().readAllLines();
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", arguments) + "\n" + String.join("\n", lines));
        }
        return lines;
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        registry.close();
    }
}
