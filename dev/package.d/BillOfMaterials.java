import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The CycloneDX file that Maven has written: compares it with the zip, and tidies it. */
final class BillOfMaterials {

    private static final String OF_ASKED =
            "starts-with(@ref, 'pkg:maven/%s/')".formatted(MavenProjects.GROUP);

    /**
     * A jar.
     *
     * @param licenses those that its POM names, by their SPDX identifiers if the plugin knows them
     */
    record Component(Artifact artifact, String sha256, List<String> licenses) {}

    private final Document document;
    private final List<Component> components;

    private BillOfMaterials(Document document) {
        this.document = document;
        this.components =
                Xml.find(document, "/bom/components/component").stream()
                        .map(BillOfMaterials::component)
                        .toList();
    }

    static BillOfMaterials read(Path file) throws IOException {
        var document = Xml.read(file);
        removeAskedProjects(document);
        return new BillOfMaterials(document);
    }

    List<Component> components() {
        return components;
    }

    /** Refuses a jar that is not listed with its checksum, and a listed one that is missing. */
    void requireExactly(List<Path> jars) throws IOException {
        var unshipped = new ArrayList<>(components);
        unshipped.removeIf(component -> component.artifact().isScript());
        for (var jar : jars) {
            var checksum = FileTree.checksum("SHA-256", jar);
            if (!unshipped.removeIf(component -> component.sha256().equals(checksum))) {
                throw new Refused(
                        "%s is not in the bill of materials; no project of MavenProjects.java needs it"
                                .formatted(jar.getFileName()));
            }
        }
        if (!unshipped.isEmpty()) {
            var names = unshipped.stream().map(it -> it.artifact().label() + ".jar").toList();
            throw new Refused("the bill of materials has jars that the zip lacks: " + names);
        }
    }

    /** Leaves out license texts, which are files of the zip, and addresses of repositories. */
    void write(Path file) throws IOException {
        Xml.remove(document, "//license/text");
        Xml.remove(document, "//reference[starts-with(@type, 'distribution')]");
        Xml.remove(document, "//externalReferences[not(*)]");
        Xml.write(document, file);
    }

    /** The libraries of the projects that only served to ask Maven become those of the release. */
    private static void removeAskedProjects(Document document) {
        var libraries = new TreeSet<String>();
        var release = "/bom/dependencies/dependency[@ref = /bom/metadata/component/@bom-ref]";
        var asked = "/bom/dependencies/dependency[%s]".formatted(OF_ASKED);
        var direct = "(%s | %s)/dependency[not(%s)]/@ref".formatted(release, asked, OF_ASKED);
        Xml.find(document, direct).forEach(reference -> libraries.add(reference.getNodeValue()));
        Xml.remove(document, asked + " | " + release + "/dependency");
        Xml.remove(document, "/bom/components/*[group = '%s']".formatted(MavenProjects.GROUP));
        var root = Xml.find(document, release).getFirst();
        for (var library : libraries) {
            var dependency = (Element) root.appendChild(document.createElement("dependency"));
            dependency.setAttribute("ref", library);
        }
    }

    private static Component component(Node listed) {
        // XPath indexes the whole document of a node for each search, and a copy has none.
        var node = listed.cloneNode(true);
        var artifact =
                new Artifact(
                        Xml.text(node, "group"), Xml.text(node, "name"), Xml.text(node, "version"));
        var checksum = Xml.find(node, "hashes/hash[@alg = 'SHA-256']").getFirst().getTextContent();
        var licenses = Xml.find(node, "licenses/*").stream().map(BillOfMaterials::license);
        return new Component(artifact, checksum, licenses.toList());
    }

    /** A license has an identifier, a name, or is an expression such as "A OR B". */
    private static String license(Node node) {
        var name = Xml.text(node, "id") + Xml.text(node, "name");
        return name.isEmpty() ? node.getTextContent() : name;
    }
}
