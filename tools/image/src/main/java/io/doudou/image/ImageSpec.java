package io.doudou.image;

import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The image to build, and where it goes.
 *
 * @param base the image that it extends; {@code scratch} for an empty one
 * @param target the image's name with its tag
 * @param tags further tags of it
 * @param platforms such as {@code linux/amd64}; at least one
 * @param layers from the one that changes least to the one that changes most
 * @param created when the image was created, as its configuration says
 * @param insecure whether plain HTTP and unknown certificates are accepted from every host
 * @param insecureHosts the hosts, without ports, from which they are accepted in any case
 * @param credentials of the target's registry; empty: those of Docker's configuration
 * @param cache the folder in which layers are kept between two builds
 */
record ImageSpec(
        String base,
        String target,
        List<String> tags,
        List<String> platforms,
        List<Layer> layers,
        List<String> entrypoint,
        Map<String, String> environment,
        Map<String, String> labels,
        Optional<Integer> port,
        String user,
        String folder,
        Instant created,
        boolean insecure,
        List<String> insecureHosts,
        Optional<Login> credentials,
        Path cache) {

    /** The variable with the password; command-line arguments are visible to all local users. */
    static final String PASSWORD = "DOUDOU_REGISTRY_PASSWORD";

    /** A folder and its target path in the image. */
    record Layer(String name, Path source, String imagePath) {}

    /** Registry credentials. */
    record Login(String user, String password) {

        @Override
        public String toString() {
            return "Login[" + user + "]";
        }
    }

    /**
     * Reads the options of a command line.
     *
     * @throws IllegalArgumentException when a required option or the password is missing
     */
    static ImageSpec of(List<String> arguments, Map<String, String> variables) {
        var rest = new ArrayDeque<>(arguments);
        var options = new LinkedHashMap<String, String>();
        var tags = new ArrayList<String>();
        var platforms = new ArrayList<String>();
        var insecureHosts = new ArrayList<String>();
        var layers = new ArrayList<Layer>();
        var entrypoint = new ArrayList<String>();
        var environment = new LinkedHashMap<String, String>();
        var labels = new LinkedHashMap<String, String>();
        while (!rest.isEmpty()) {
            var option = rest.remove();
            switch (option) {
                case "--tag" -> tags.add(rest.remove());
                case "--platform" -> platforms.add(platform(rest.remove()));
                case "--layer" ->
                        layers.add(new Layer(rest.remove(), Path.of(rest.remove()), rest.remove()));
                case "--entrypoint" -> entrypoint.add(rest.remove());
                case "--env" -> environment.put(rest.remove(), rest.remove());
                case "--label" -> labels.put(rest.remove(), rest.remove());
                case "--insecure" -> options.put(option, "");
                case "--insecure-host" -> insecureHosts.add(rest.remove());
                default -> options.put(option, rest.remove());
            }
        }
        return new ImageSpec(
                required(options, "--base"),
                required(options, "--to"),
                List.copyOf(tags),
                List.copyOf(platforms),
                List.copyOf(layers),
                List.copyOf(entrypoint),
                environment,
                labels,
                Optional.ofNullable(options.get("--port")).map(Integer::valueOf),
                required(options, "--user"),
                required(options, "--folder"),
                Instant.parse(required(options, "--created")),
                options.containsKey("--insecure"),
                List.copyOf(insecureHosts),
                Optional.ofNullable(options.get("--login"))
                        .map(user -> new Login(user, password(variables))),
                Path.of(required(options, "--cache")));
    }

    /** Whether plain HTTP and unknown certificates are accepted from at least one host. */
    boolean hasInsecureHost() {
        return insecure || !insecureHosts.isEmpty();
    }

    /** Whether an image is in the target's registry. Docker Hub has several names, or none. */
    boolean isInTargetRegistry(String image) throws InvalidImageReferenceException {
        var registry = ImageReference.parse(image).getRegistry();
        return registry.equals(ImageReference.parse(target).getRegistry());
    }

    /**
     * Jib cannot name the variant of a CPU, so only the one that goes without saying is accepted.
     */
    private static String platform(String name) {
        var plain = name.replaceFirst("(?<=/arm64)/v8$|(?<=/amd64)/v1$", "");
        if (!plain.matches("[a-z0-9]+/[a-z0-9]+")) {
            throw new IllegalArgumentException(
                    "cannot build for the platform '"
                            + name
                            + "'; name it as OS/CPU without a variant, such as linux/arm64");
        }
        return plain;
    }

    private static String password(Map<String, String> variables) {
        var password = variables.get(PASSWORD);
        if (password == null) {
            throw new IllegalArgumentException(
                    "--user needs the password in the environment variable " + PASSWORD);
        }
        return password;
    }

    private static String required(Map<String, String> options, String name) {
        var value = options.get(name);
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value;
    }
}
