import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * Writes a folder in {@code licenses} for each third-party library, and refuses a library without a
 * license text. All texts come from Maven artifacts, so that the build needs no other server.
 */
final class LicenseTexts {

    private static final String LIST = "THIRD-PARTY.txt";

    private static final Pattern LEGAL_FILE =
            Pattern.compile(
                    "(?i)(?!.*\\.(class|java|js|json)$)"
                            + "(.*(licen[cs]e|notice|copying)[^/]*|META-INF/(AL|L?GPL)[\\d.]+)");

    /** Licenses that are complete only with the library's own copyright line. */
    private static final Pattern NAMES_THE_HOLDER = Pattern.compile("MIT|ISC|BSD.*");

    /** The words with which those licenses grant their rights. */
    private static final Pattern GRANT =
            Pattern.compile(
                    "Permission is hereby granted|Permission to use|Redistribution and use");

    private static final Pattern COMMENT = Pattern.compile("(?m)^/\\*(?s:.*?)\\*/|(?:^//.*\\R)++");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ");

    private final Build build;
    private final Path sources;

    /**
     * Creates a writer.
     *
     * @param sources has the jars of sources of those libraries whose notices are only there
     */
    LicenseTexts(Build build, Path sources) {
        this.build = build;
        this.sources = sources;
    }

    void write(List<BillOfMaterials.Component> components) throws IOException {
        FileTree.copy(build.contents("target/" + LIST), build.release(LIST));
        var list = Files.readString(build.release(LIST));
        var faults = new ArrayList<String>();
        for (var component : components) {
            var library = component.artifact();
            if (library.isDoudou()) {
                continue;
            }
            var folder = "licenses/" + library.label() + "/";
            if (!list.contains(folder)) {
                faults.add(library.label() + ".jar is not in " + LIST);
            }
            faults.addAll(write(component, build.release(folder)));
        }
        if (!faults.isEmpty()) {
            throw new Refused(String.join("\n", faults) + "\nSee Licenses in docs/releasing.md.");
        }
    }

    /** Writes the texts of one library, and returns a sentence for each missing one. */
    private List<String> write(BillOfMaterials.Component component, Path folder)
            throws IOException {
        var texts = ownTexts(component.artifact());
        var hasGrant = texts.values().stream().anyMatch(text -> GRANT.matcher(text).find());
        var jar = component.artifact().label() + ".jar";
        var faults = new ArrayList<String>();
        if (component.licenses().isEmpty()) {
            faults.add(jar + " names no license");
        }
        for (var license : component.licenses()) {
            var needsOwnText = NAMES_THE_HOLDER.matcher(license).matches();
            var standard = needsOwnText ? Map.<String, String>of() : standardText(license);
            texts.putAll(standard);
            if (needsOwnText ? !hasGrant : standard.isEmpty()) {
                faults.add(jar + " has no text of its license " + license);
            }
        }
        for (var text : texts.entrySet()) {
            FileTree.write(folder.resolve(text.getKey()), text.getValue().getBytes(ISO_8859_1));
        }
        return faults;
    }

    /** The text of SPDX by its file name, if there is one. H2's POM writes "EPL 1.0". */
    private Map<String, String> standardText(String license) throws IOException {
        // SPDX has retired this name for a license and an exception.
        var names =
                license.equals("GPL-2.0-with-classpath-exception")
                        ? "GPL-2\\.0-only|Classpath-exception-2\\.0"
                        : Pattern.quote(license.replace(' ', '-'));
        var path = "licenses/(" + names + ")\\.txt";
        return byName(read(build.contents("target/standard-texts.jar"), Pattern.compile(path)));
    }

    /** The texts that the library itself has, by file name. */
    private Map<String, String> ownTexts(Artifact library) throws IOException {
        var jar = build.repository().resolve(library.jar());
        var texts = byName(read(jar, LEGAL_FILE));
        var notices = noticesInCode(library, jar);
        if (!notices.isEmpty()) {
            texts.put("NOTICES-IN-CODE.txt", notices);
        }
        return texts;
    }

    /** The different comments with a copyright line in scripts, and at the top of source files. */
    private String noticesInCode(Artifact library, Path jar) throws IOException {
        var code = new ArrayList<>(read(jar, Pattern.compile(".*\\.min\\.js")).values());
        var sourcesJar = sourcesOf(library);
        if (Files.exists(sourcesJar)) {
            for (var source : read(sourcesJar, Pattern.compile(".*\\.java")).values()) {
                code.add(PACKAGE.split(source, 2)[0]);
            }
        }
        var notices = new LinkedHashSet<String>();
        code.stream()
                .flatMap(text -> COMMENT.matcher(text).results())
                .map(MatchResult::group)
                .filter(comment -> comment.contains("Copyright"))
                .forEach(comment -> notices.add(comment.strip() + "\n"));
        return String.join("\n", notices);
    }

    /** Those of Netty have a version of their own: see {@code contents/pom.xml}. */
    private Path sourcesOf(Artifact library) {
        if (!library.group().equals("io.netty")) {
            return sources.resolve(library.label() + "-sources.jar");
        }
        var jar = sources.resolve(library.name() + "-sources.jar");
        if (!Files.exists(jar)) {
            throw new Refused(
                    library.name() + " is not in netty-notices of dev/package.d/contents/pom.xml");
        }
        return jar;
    }

    /** Drops the folders of files. Texts whose names are then equal are joined. */
    private static Map<String, String> byName(Map<String, String> files) {
        var texts = new TreeMap<String, String>();
        files.forEach((path, text) -> {
            var name = path.substring(path.lastIndexOf('/') + 1);
            texts.merge(name, text, (first, second) -> first + "\n\n" + second);
        });
        return texts;
    }

    /** The files of a jar whose paths match. ISO 8859-1 keeps the bytes of any encoding. */
    private static Map<String, String> read(Path jar, Pattern paths) throws IOException {
        var files = new TreeMap<String, String>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : zip.stream().filter(it -> !it.isDirectory()).toList()) {
                if (paths.matcher(entry.getName()).matches()) {
                    var bytes = zip.getInputStream(entry).readAllBytes();
                    files.put(entry.getName(), new String(bytes, ISO_8859_1));
                }
            }
        }
        return files;
    }
}
