package io.doudou.generator.read;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Topics;
import io.doudou.generator.model.Type;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Reads one topic interface and all types that its events use. An instance is single-use. */
public final class TopicsReader extends ModelReader {

    static final String TOPIC = "io.doudou.service.Topic";
    private static final String KEY = "io.doudou.service.Key";

    /** Unrelated events have components with these names too. */
    private static final Set<String> VAGUE_KEYS =
            Set.of("id", "key", "name", "code", "number", "value");

    private static final String SIGNATURE_MESSAGE =
            "a topic method takes one record and returns nothing: write void placed(OrderPlaced"
                    + " event)";

    public TopicsReader(Elements elements, Options options) {
        this(elements, options, SourceFiles.of(elements));
    }

    public TopicsReader(Elements elements, Options options, SourceFiles sources) {
        super(elements, options, sources);
    }

    /** Reads the interface. The result is valid only if {@link #problems} is empty. */
    public Topics read(TypeElement type) {
        declarations.converters().begin(type);
        var site = Site.of(type);
        checkDeclaration(type, site);
        var topics = new ArrayList<Topics.Topic>();
        for (var method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            if (method.getModifiers().contains(Modifier.ABSTRACT)) {
                readMethod(method, site.at(method), topics);
            } else {
                MethodsWithBodies.checkTopic(method, site.at(method), reading);
            }
        }
        var methods = topics.stream().map(Topics.Topic::method).toList();
        var contract = contract(type, reading.comment(type).text(), methods, memberTypes(type));
        contract.declarations(Declaration.RecordType.class)
                .forEach(each -> checkWriteOnly(each, site));
        return new Topics(contract, topics);
    }

    private void checkWriteOnly(Declaration.RecordType record, Site site) {
        for (var name : new TreeSet<>(record.foreign().writeOnly())) {
            reading.report(
                    StricterRule.WRITE_ONLY_IN_EVENTS,
                    site,
                    "%s.%s is write-only, but the broker and every subscriber would get it: publish a record without it"
                            .formatted(record.javaName().simpleName(), name));
        }
    }

    private static Set<String> memberTypes(TypeElement type) {
        return ElementFilter.typesIn(type.getEnclosedElements()).stream()
                .map(member -> member.getSimpleName().toString())
                .collect(Collectors.toSet());
    }

    private void checkDeclaration(TypeElement type, Site site) {
        if (type.getKind() != ElementKind.INTERFACE) {
            reading.reportError(site, "only an interface can have topics: make it an interface");
        }
        if (!(type.getEnclosingElement() instanceof PackageElement)) {
            reading.reportError(
                    site,
                    "an interface of topics must be a top-level type: move them out of the other"
                            + " type");
        }
        if (!type.getTypeParameters().isEmpty()) {
            reading.reportError(
                    site,
                    "an interface of topics must not have type parameters: use concrete types");
        }
        if (type.getModifiers().contains(Modifier.SEALED)) {
            reading.reportError(
                    site, "a listener must be able to implement the topics: drop sealed");
        }
        if (!type.getInterfaces().isEmpty()) {
            reading.reportError(
                    site, "an interface of topics must not extend another: write its methods here");
        }
    }

    private void readMethod(ExecutableElement method, Site here, List<Topics.Topic> topics) {
        var name = Annotations.text(method, TOPIC);
        if (name.isEmpty()) {
            reading.reportError(
                    here,
                    "the other methods are topics: write @Topic(\"...\") or move it to an interface"
                            + " of its own");
        } else if (hasTopicSignature(method)) {
            var topic =
                    new Topics.Topic(
                            method(method, here),
                            name.get(),
                            kind(method),
                            key(method, here),
                            wrappedKey(method, here));
            topics.stream()
                    .filter(it -> !it.name().equals(topic.name()) && haveOneKey(it, topic))
                    .findFirst()
                    .ifPresent(other -> reportOvertaking(topic, other, here));
            topics.add(topic);
        } else {
            reading.reportError(here, SIGNATURE_MESSAGE);
        }
    }

    private static boolean haveOneKey(Topics.Topic one, Topics.Topic other) {
        return !one.key().isEmpty()
                && one.key().equals(other.key())
                && (!VAGUE_KEYS.contains(one.key())
                        || one.event().use().type().equals(other.event().use().type()));
    }

    private void reportOvertaking(Topics.Topic topic, Topics.Topic other, Site here) {
        reading.report(
                StricterRule.CONSISTENT_EVENTS,
                here,
                "a key keeps the order only within a topic, so these events can overtake those of %s: write @Topic(value = \"%s\", kind = \"%s\"), or move the method to another interface if they may"
                        .formatted(other.method().name(), other.name(), topic.method().name()));
    }

    private static String kind(ExecutableElement method) {
        var given = Annotations.explicit(Annotations.find(method, TOPIC).orElseThrow()).get("kind");
        return given == null ? "" : String.valueOf(given.getValue());
    }

    private String key(ExecutableElement method, Site here) {
        var key = Annotations.text(method, KEY).orElse("");
        var event = method.getParameters().getFirst().asType();
        if (!key.isEmpty()
                && event instanceof DeclaredType declared
                && declared.asElement() instanceof TypeElement type
                && accessor(type, key).isEmpty()) {
            reading.reportError(
                    here,
                    "the event has no %s: name the component whose value is the key"
                            .formatted(key));
        }
        return key;
    }

    private Optional<Type.Scalar> wrappedKey(ExecutableElement method, Site here) {
        if (!(method.getParameters().getFirst().asType() instanceof DeclaredType event)) {
            return Optional.empty();
        }
        var type = (TypeElement) event.asElement();
        return Annotations.text(method, KEY)
                .flatMap(key -> accessor(type, key))
                .map(accessor -> Supertypes.argument(event, accessor.getReturnType()))
                .filter(key -> key.getKind() == TypeKind.DECLARED)
                .flatMap(key ->
                        declarations
                                .converters()
                                .within(
                                        type,
                                        () ->
                                                declarations
                                                        .wrappers()
                                                        .read((DeclaredType) key, here)))
                .map(Type.Scalar.class::cast);
    }

    private Optional<ExecutableElement> accessor(TypeElement type, String name) {
        return ElementFilter.methodsIn(reading.elements().getAllMembers(type)).stream()
                .filter(method ->
                        method.getSimpleName().contentEquals(name)
                                && method.getParameters().isEmpty())
                .findFirst();
    }

    private static boolean hasTopicSignature(ExecutableElement method) {
        return method.getParameters().size() == 1
                && !method.isVarArgs()
                && method.getTypeParameters().isEmpty()
                && method.getReturnType().getKind() == TypeKind.VOID;
    }

    private Method method(ExecutableElement method, Site here) {
        var doc = reading.comment(method);
        var name = method.getSimpleName().toString();
        boolean isDeprecated = reading.elements().isDeprecated(method);
        return Method.taking(event(method, here), name, doc.text(), isDeprecated, here.origin());
    }

    private Parameter event(ExecutableElement method, Site here) {
        var event = method.getParameters().getFirst();
        var at = here.part(event);
        var use =
                declarations
                        .types()
                        .read(event.asType(), Annotations.ofUse(event, event.asType()), at);
        reading.ledger().applyConstraints(event, Annotations.within(event));
        var isEvent = use.type() instanceof Type.RecordRef || use.type() instanceof Type.ChoiceRef;
        if (!reading.problems().isUnresolved() && (!isEvent || use.nullable())) {
            reading.reportError(at, SIGNATURE_MESSAGE);
        }
        return Parameter.body(
                reading.sources().parameterNames(method).getFirst(), use, at.origin());
    }
}
