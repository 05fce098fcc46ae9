package io.doudou.openapi;

import io.doudou.codec.tree.Json;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node of a document's tree, with its location. A missing value is a node that does not {@link
 * #exists exist}. {@link #target} follows references.
 */
final class Node {

    private static final int REFERENCES_MAX = 100;

    private final Documents documents;
    private final Pointer pointer;
    private final Json value;
    private final Map<String, Json> members;

    private final Merge merge;

    /**
     * What a node has from other places of the document.
     *
     * @param key tells a node that was made of others from the one at its location; else empty
     * @param children members and items that keep their own location
     * @param overridden further schemas of the same value, which do not decide its type
     */
    private record Merge(String key, Map<String, Node> children, List<Node> overridden) {
        static final Merge NONE = new Merge("", Map.of(), List.of());
    }

    /** The root of a file. */
    Node(Documents documents, URI file, Json value) {
        this(documents, Pointer.root(file), value);
    }

    private Node(Documents documents, Pointer pointer, Json value) {
        this(documents, pointer, value, Merge.NONE);
    }

    private Node(Documents documents, Pointer pointer, Json value, Merge merge) {
        this.merge = merge;
        this.documents = documents;
        this.pointer = pointer;
        this.value = value;
        this.members = value instanceof Json.Members map ? map.members() : Map.of();
    }

    URI file() {
        return pointer.file();
    }

    /** A key that is the same for all references to this node. */
    String identity() {
        return isMerged() ? address() + merge.key() : address();
    }

    /** The file and the pointer, which a merged node shares with one of its sources. */
    String address() {
        return pointer.address();
    }

    /** Whether schemas that apply together are merged, as they are except in earlier clients. */
    boolean mergesSchemas() {
        return !documents.hasFormerReading();
    }

    boolean isMerged() {
        return !merge.key().isEmpty();
    }

    /** An empty node at this location, for the result of merging these schemas. */
    Node merging(String kind, List<Node> sources) {
        var key = " " + kind + sources.stream().map(Node::identity).toList();
        return new Node(documents, pointer, Json.object(), new Merge(key, Map.of(), List.of()));
    }

    /** Returns a copy whose value must also fit another schema. */
    Node overriding(Node other) {
        var all = Stream.concat(overridden().stream(), Stream.of(other)).toList();
        return new Node(documents, pointer, value, new Merge(merge.key(), merge.children(), all));
    }

    List<Node> overridden() {
        return merge.overridden();
    }

    /** The location for messages: {@code petstore.yaml: paths./pet.get}. */
    String location() {
        var text = pointer.text();
        var path = text.isEmpty() ? "" : Pointer.decoded(text.substring(1).replace('/', '.'));
        var location = Documents.name(file()) + (path.isEmpty() ? "" : ": " + path);
        // Names from an untrusted document must not send control codes to the terminal.
        return location.replaceAll("\\p{Cntrl}", "?");
    }

    /** The last segment of the JSON pointer. */
    String name() {
        var text = pointer.text();
        var end = text.substring(text.lastIndexOf('/') + 1);
        return end.isEmpty() ? fileName() : Pointer.decoded(end);
    }

    /** The name of the file, without folder and extension. */
    String fileName() {
        var path = String.valueOf(file().getPath());
        return path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\..*", "");
    }

    /** The segments of the JSON pointer. */
    List<String> steps() {
        return Stream.of(pointer.text().split("/", -1)).skip(1).map(Pointer::decoded).toList();
    }

    boolean exists() {
        return !(value instanceof Json.Literal literal && literal.token().equals("null"));
    }

    boolean isMap() {
        return value instanceof Json.Members;
    }

    /** The member with this name; a {@code $ref} is not followed. */
    Node at(String name) {
        return child(name, member(name));
    }

    private Json member(String name) {
        var found = members.get(name);
        return found == null ? Json.Literal.NULL : found;
    }

    private Node child(String name, Json content) {
        var adopted = merge.children().isEmpty() ? null : merge.children().get(name);
        return adopted != null ? adopted : new Node(documents, pointer.child(name), content);
    }

    /** Returns a copy at the same location, with one member replaced. */
    Node with(String member, Json changed) {
        return with(member, new Node(documents, pointer.child(member), changed));
    }

    /** Returns a copy with a member that keeps its own location. */
    Node with(String member, Node child) {
        var children = new HashMap<>(merge.children());
        children.put(member, child);
        return new Node(
                documents,
                pointer,
                value.copy().put(member, child.value),
                new Merge(merge.key(), children, overridden()));
    }

    /** Returns a copy with a list whose items keep their own locations. */
    Node with(String member, List<Node> items) {
        var children = new HashMap<String, Node>();
        items.forEach(each -> children.put(String.valueOf(children.size()), each));
        var list = new Json.Elements(items.stream().map(Node::value).toList());
        return with(
                member,
                new Node(documents, pointer, list, new Merge(merge.key(), children, List.of())));
    }

    Node with(String member, String changed) {
        return with(member, new Json.Text(changed));
    }

    /** The schema of a string, at the same location. */
    Node asText() {
        return new Node(documents, pointer, Json.object().put("type", "string"));
    }

    Map<String, Node> members() {
        var nodes = new LinkedHashMap<String, Node>();
        members.forEach((name, each) -> nodes.put(name, child(name, each)));
        return nodes;
    }

    List<Node> items() {
        if (!(value instanceof Json.Elements)) {
            return List.of();
        }
        var nodes = new ArrayList<Node>();
        for (var each : value.elements()) {
            nodes.add(child(String.valueOf(nodes.size()), each));
        }
        return Collections.unmodifiableList(nodes);
    }

    /** This node, or the target of its {@code $ref}. */
    Node target() {
        var found = this;
        for (int i = 0; found.member("$ref") instanceof Json.Text(var reference); i++) {
            if (i == REFERENCES_MAX) {
                throw new DocumentProblem(location() + ": the reference is circular");
            }
            found = documents.target(found, reference);
        }
        return found;
    }

    /** The node that its {@code $ref} names, which may be a reference again. */
    Optional<Node> referenced() {
        return member("$ref") instanceof Json.Text(var reference) && resolved().isPresent()
                ? Optional.of(documents.target(this, reference))
                : Optional.empty();
    }

    /** Like {@link #target}, but empty if the reference is broken. */
    Optional<Node> resolved() {
        try {
            return Optional.of(target());
        } catch (DocumentProblem failure) {
            return Optional.empty();
        }
    }

    /** Like {@link #resolved()}, and reports a broken reference as an omission. */
    Optional<Node> resolved(Omissions omissions) {
        try {
            return Optional.of(target());
        } catch (DocumentProblem failure) {
            omissions.add(this, "is left out", failure);
            return Optional.empty();
        }
    }

    /** The members, or the targets of their references, without broken ones. */
    Stream<Node> resolvedMembers() {
        return members().values().stream().flatMap(each -> each.resolved().stream());
    }

    /** Resolves a JSON pointer, following references; the empty pointer is the root. */
    Node atPointer(String path) {
        var found = this;
        for (var name : path.split("/")) {
            if (!name.isEmpty()) {
                found = found.target().step(Pointer.decoded(name));
            }
        }
        return found;
    }

    private Node step(String name) {
        var isIndex = value instanceof Json.Elements && name.matches("\\d{1,6}");
        var items = isIndex ? items() : List.<Node>of();
        int index = isIndex ? Integer.parseInt(name) : 0;
        return index < items.size() ? items.get(index) : at(name);
    }

    /** A string, number or boolean as a string; empty for anything else. */
    String text() {
        return value.text();
    }

    String text(String member) {
        return at(member).text();
    }

    boolean isTrue(String member) {
        return member(member) instanceof Json.Literal literal && literal.token().equals("true");
    }

    Json value() {
        return value;
    }
}
