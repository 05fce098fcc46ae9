package io.doudou.lanes;

import org.junit.platform.launcher.Launcher;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/** What Surefire gives the JVM of a module's tests, read from the files where Maven finds it. */
record SurefireSettings(List<String> options, Map<String, String> environment) {

    /** The folders above the launcher's jar: its version, its name and the three of its group. */
    private static final int JAR_DEPTH = 6;

    static SurefireSettings of(BuiltModule module) throws IOException {
        var pom = read(module.folder().resolve("pom.xml"));
        var options = new ArrayList<String>();
        options.addAll(words(read(module.root().resolve("pom.xml")), "doudou.test.jvm"));
        options.addAll(words(pom, "argLine"));
        Files.readAllLines(module.root().resolve(".mvn/maven.config")).stream()
                .filter(line -> line.startsWith("-D"))
                .forEach(options::add);
        entries(pom, "systemPropertyVariables")
                .forEach((name, value) -> options.add("-D" + name + "=" + value));
        return new SurefireSettings(options, entries(pom, "environmentVariables"));
    }

    private static List<String> words(Document pom, String property) {
        var text = entries(pom, "properties").getOrDefault(property, "");
        return Stream.of(text.split("\\s+")).filter(word -> !word.isEmpty()).toList();
    }

    /** The children of the first element with this name. */
    private static Map<String, String> entries(Document pom, String name) {
        var entries = new TreeMap<String, String>();
        var parent = pom.getElementsByTagName(name).item(0);
        var child = parent == null ? null : parent.getFirstChild();
        for (; child != null; child = child.getNextSibling()) {
            if (child instanceof Element entry) {
                var text = entry.getTextContent();
                entries.put(
                        entry.getTagName(),
                        text.replace("${settings.localRepository}", repository()));
            }
        }
        return entries;
    }

    private static String repository() {
        var jar = Job.locationOf(Launcher.class);
        return jar.resolve("../".repeat(JAR_DEPTH)).normalize().toString();
    }

    private static Document read(Path pom) throws IOException {
        try {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
        } catch (SAXException | ParserConfigurationException broken) {
            throw new IOException(pom + " cannot be read: " + broken.getMessage(), broken);
        }
    }
}
