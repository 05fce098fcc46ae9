package io.doudou.http.form;

import io.doudou.codec.JsonReader;
import io.doudou.memory.Meter;
import io.doudou.memory.Sizes;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Parses XML into maps, lists and strings: an element with children, or with attributes and no
 * text, is a map, any other is its text, and siblings of the same name are a list. Namespaces are
 * ignored. A DTD is rejected, which rules out entity expansion and external entities.
 */
final class XmlTree {

    private static final XMLInputFactory FACTORY = factory();
    private static final String SCHEMA_INSTANCE = "http://www.w3.org/2001/XMLSchema-instance";

    /** A name in the symbol table of the parser, and among the parts of its parent. */
    private static final int NAME_BYTES = 160;

    private final XMLStreamReader in;
    private final Meter meter;

    private XmlTree(XMLStreamReader in, Meter meter) {
        this.meter = meter;
        this.in = in;
    }

    private static XMLInputFactory factory() {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        return factory;
    }

    /**
     * Returns the content of the root element.
     *
     * @throws XMLStreamException when the content is no XML, has a DTD, or is nested too deeply
     */
    static Object of(byte[] content, Meter meter) throws XMLStreamException {
        return root(FACTORY.createXMLStreamReader(new ByteArrayInputStream(content)), meter);
    }

    /** Like {@link #of(byte[], Meter)}, for a document that is decoded already. */
    static Object of(String content, Meter meter) throws XMLStreamException {
        return root(FACTORY.createXMLStreamReader(new StringReader(content)), meter);
    }

    private static Object root(XMLStreamReader in, Meter meter) throws XMLStreamException {
        try {
            var tree = new XmlTree(in, meter);
            while (in.next() != XMLStreamConstants.START_ELEMENT) {
                tree.refuseDtd();
            }
            var found = tree.element(1);
            while (in.hasNext()) {
                in.next();
            }
            return found;
        } finally {
            in.close();
        }
    }

    private void refuseDtd() throws XMLStreamException {
        if (in.getEventType() == XMLStreamConstants.DTD) {
            throw new XMLStreamException("a DTD is refused", in.getLocation());
        }
    }

    /** The element that begins here. */
    private Object element(int depth) throws XMLStreamException {
        if (depth > JsonReader.DEPTH_MAX) {
            throw new XMLStreamException("elements are nested too deeply", in.getLocation());
        }
        var parts = attributes();
        var text = new StringBuilder();
        boolean hasElements = false;
        while (in.next() != XMLStreamConstants.END_ELEMENT) {
            if (in.isStartElement()) {
                hasElements = true;
                add(parts, in.getLocalName(), element(depth + 1));
            } else if (in.isCharacters()) {
                text.append(in.getText());
            } else if (in.getEventType() == XMLStreamConstants.ENTITY_REFERENCE) {
                throw new XMLStreamException("an entity is refused", in.getLocation());
            }
        }
        return hasElements || (!parts.isEmpty() && text.toString().isBlank())
                ? joined(parts)
                : meter.scalar(text.toString());
    }

    private Map<String, List<Object>> attributes() {
        var parts = new LinkedHashMap<String, List<Object>>();
        for (int i = 0; i < in.getAttributeCount(); i++) {
            if (!SCHEMA_INSTANCE.equals(in.getAttributeNamespace(i))) {
                add(parts, in.getAttributeLocalName(i), meter.scalar(in.getAttributeValue(i)));
            }
        }
        return parts;
    }

    private void add(Map<String, List<Object>> parts, String name, Object value) {
        var siblings = parts.computeIfAbsent(name, _ -> new ArrayList<>(1));
        meter.add(meter.isNew(name) ? NAME_BYTES + Sizes.of(name) : 0);
        // The first needs an entry, and with the second their list is kept.
        meter.add(siblings.size() < 2 ? Sizes.ENTRY : Sizes.ELEMENT);
        siblings.add(value);
    }

    private Map<String, Object> joined(Map<String, List<Object>> parts) {
        meter.add(Sizes.MAP + Sizes.BOX);
        var joined = LinkedHashMap.<String, Object>newLinkedHashMap(parts.size());
        parts.forEach((name, values) ->
                joined.put(name, values.size() == 1 ? values.getFirst() : values));
        return joined;
    }
}
