package io.doudou.app;

import io.doudou.contract.Contract;

import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/**
 * Finds jars whose contract file is out of date. {@code svc pack} refuses these, but a team that
 * ships with Maven or Gradle alone would never learn that the compiler does not protect its
 * release.
 */
final class UnrecordedContracts {

    private UnrecordedContracts() {}

    /** A warning for each such jar; none during development, when classes are in folders. */
    static List<String> warnings(ClassLoader loader, String classPath) {
        for (var entry : classPath.split(File.pathSeparator, -1)) {
            if (new File(entry).isDirectory()) {
                return List.of();
            }
        }
        var warnings = new ArrayList<String>();
        try {
            for (var file : Collections.list(loader.getResources(Contract.FILE))) {
                warning(file).ifPresent(warnings::add);
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            warnings.add(
                    "cannot read a "
                            + Contract.FILE
                            + " of the class path: "
                            + unreadable.getMessage());
        }
        return Collections.unmodifiableList(warnings);
    }

    private static Optional<String> warning(URL file) throws IOException {
        if (!(file.openConnection() instanceof JarURLConnection connection)) {
            return Optional.empty();
        }
        connection.setUseCaches(false);
        try (var jar = connection.getJarFile()) {
            var names = unrecorded(jar, text(jar, connection.getJarEntry()));
            return names.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            "%s lacks this version of %s, so the next one can break it unnoticed; run 'doudou svc contract' before each release, and check the file in"
                                    .formatted(Contract.FILE, String.join(", ", names)));
        }
    }

    private static List<String> unrecorded(JarFile jar, String released) throws IOException {
        var names = new ArrayList<String>();
        for (var entry : Collections.list(jar.entries())) {
            if (entry.getName().startsWith(Contract.FOLDER) && !entry.isDirectory()) {
                var name = entry.getName().substring(Contract.FOLDER.length());
                if (jar.getEntry(name.replace('.', '/') + ".class") != null
                        && !isRecorded(text(jar, entry), released, jar)) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    private static boolean isRecorded(String compiled, String released, JarFile jar) {
        // A section stands between empty lines. Finding its text spares the start the parser.
        if (released.contains(
                compiled.substring(
                        compiled.indexOf("\n\n") + 1, compiled.lastIndexOf("\n\n") + 2))) {
            return true;
        }
        var contract = Contract.parse(released);
        // A fat jar keeps the file of only one of its modules.
        boolean isFat = jar.getEntry("io/doudou/app/Application.class") != null;
        boolean mayBeElsewhere = isFat && !contract.isEmpty();
        return Contract.parse(compiled).inFormat(contract.format()).sections().stream()
                .allMatch(each ->
                        contract.section(each.javaName()).map(each::equals).orElse(mayBeElsewhere));
    }

    private static String text(JarFile jar, ZipEntry entry) throws IOException {
        try (var in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }
}
