import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

/** Reads, searches and writes XML files, without regard to namespaces. */
final class Xml {

    private Xml() {}

    static Document read(Path file) throws IOException {
        try {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        } catch (ParserConfigurationException | SAXException broken) {
            throw new IOException("Cannot read " + file, broken);
        }
    }

    /** The nodes that an XPath expression finds. */
    static List<Node> find(Node start, String path) {
        try {
            var search = XPathFactory.newInstance().newXPath();
            var found = (NodeList) search.evaluate(path, start, XPathConstants.NODESET);
            return IntStream.range(0, found.getLength()).mapToObj(found::item).toList();
        } catch (XPathExpressionException wrong) {
            throw new IllegalArgumentException(path, wrong);
        }
    }

    /** The text of the first child element with this name; empty if there is none. */
    static String text(Node parent, String name) {
        for (var child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element && element.getTagName().equals(name)) {
                return element.getTextContent().strip();
            }
        }
        return "";
    }

    /** Removes the nodes that an XPath expression finds. */
    static void remove(Node start, String path) {
        find(start, path).forEach(node -> node.getParentNode().removeChild(node));
    }

    /** Writes a document, and indents it anew. */
    static void write(Document document, Path file) throws IOException {
        document.normalize();
        remove(document, "//text()[normalize-space() = '']");
        document.setXmlStandalone(true);
        try {
            var writer = TransformerFactory.newInstance().newTransformer();
            writer.setOutputProperty(OutputKeys.INDENT, "yes");
            writer.transform(new DOMSource(document), new StreamResult(file.toFile()));
        } catch (TransformerException failed) {
            throw new IOException("Cannot write " + file, failed);
        }
    }
}
