package io.doudou.openapi;

import io.doudou.openapi.Method.Annotation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;

/** Converts the {@code xml} objects of schemas to annotations. */
final class XmlNames {

    private XmlNames() {}

    /** The annotations of the properties whose XML form differs, by their JSON names. */
    static Map<String, Annotation> of(Map<String, Node> properties) {
        var taken = new HashSet<>(properties.keySet());
        var all = new HashMap<String, Annotation>();
        properties.forEach((name, property) -> {
            var node = property.resolved().orElse(property);
            var xmlName = name(node);
            boolean isNamed = !xmlName.isEmpty() && taken.add(xmlName);
            annotation(isNamed ? xmlName : "", name, node).ifPresent(each -> all.put(name, each));
        });
        return all;
    }

    private static Optional<Annotation> annotation(String xmlName, String name, Node node) {
        var members = new ArrayList<String>();
        if (!xmlName.isEmpty()) {
            members.add("value = " + SourceFile.quoted(xmlName));
        }
        if (isWrapped(node)) {
            var each = declaredName(node.at("items").resolved().orElse(node));
            var elements = each.isEmpty() ? (xmlName.isEmpty() ? name : xmlName) : each;
            members.add("elements = " + SourceFile.quoted(elements));
        } else if (node.at("xml").isTrue("attribute")) {
            members.add("attribute = true");
        }
        if (members.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                members.size() == 1 && !xmlName.isEmpty()
                        ? new Annotation("XmlName", xmlName)
                        : Annotation.ofCode("XmlName", String.join(", ", members)));
    }

    /** The XML name; elements of an unwrapped list have the name of their own schema. */
    private static String name(Node node) {
        boolean isBare = node.at("items").exists() && !isWrapped(node);
        return declaredName(isBare ? node.at("items").resolved().orElse(node) : node);
    }

    private static boolean isWrapped(Node node) {
        return node.at("items").exists() && node.at("xml").isTrue("wrapped");
    }

    /** The XML name of a schema if it is a valid element name; otherwise empty. */
    static String declaredName(Node schema) {
        var name = schema.at("xml").text("name");
        return name.matches("[\\p{L}_][\\p{L}\\p{N}_.-]*") ? name : "";
    }
}
