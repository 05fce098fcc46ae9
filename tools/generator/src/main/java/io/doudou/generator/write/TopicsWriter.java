package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.doudou.generator.model.Topics;

import java.util.HashSet;
import java.util.List;

import javax.lang.model.element.Modifier;

/** Writes {@code OrderEventsTopics}: the publisher and the subscriptions of a topic interface. */
final class TopicsWriter {

    private final Topics topics;
    private final ClassName contract;
    private final JavaTypes types;
    private final CodecNames names;

    TopicsWriter(Topics topics, CodecNames names) {
        this.topics = topics;
        this.contract = JavaTypes.className(topics.contract().javaName());
        this.types = new JavaTypes(topics.contract());
        this.names = names;
    }

    TypeSpec write() {
        return TypeSpec.classBuilder(types.generated("Topics"))
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .addSuperinterface(contract)
                .alwaysQualify(topics.contract().memberTypes().toArray(String[]::new))
                .addJavadoc("Publishes and receives the events of {@link $T}.\n", contract)
                .addField(JavaTypes.shapes(types.generated("Shapes")))
                .addFields(topics.list().stream().map(this::field).toList())
                .addMethod(constructor())
                .addMethod(listeners())
                .addMethods(singleListeners())
                .addMethod(publisher())
                .addMethods(topics.list().stream().map(this::publisherOf).toList())
                .addMethods(topics.list().stream().map(this::publish).toList())
                .build();
    }

    private FieldSpec field(Topics.Topic topic) {
        var name = topic.method().name();
        return FieldSpec.builder(publisherType(topic), name, Modifier.PRIVATE, Modifier.FINAL)
                .build();
    }

    private MethodSpec constructor() {
        var code =
                MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .addParameter(ModuleClasses.BROKER, "broker");
        for (var topic : topics.list()) {
            var name = topic.method().name();
            code.addStatement("this.$L = $L(broker)", name, name);
        }
        return code.build();
    }

    private MethodSpec listeners() {
        var all = CodeBlock.builder().add("$T.none()", ModuleClasses.LISTENERS);
        for (var topic : topics.list()) {
            var receiver = CodeBlock.of("listener::$L", topic.method().name());
            all.add(
                    isShared(topic)
                            ? CodeBlock.of(".and($L)", ofKind(topic, receiver))
                            : json(topic, receiver));
        }
        return MethodSpec.methodBuilder("of")
                .addJavadoc("Lets the methods of {@code listener} receive the events of others.\n")
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .addParameter(contract, "listener")
                .returns(ModuleClasses.LISTENERS)
                .addStatement(returnTyped(all.build(), topics.list()))
                .build();
    }

    /** Of two methods whose names differ only in the case of a first letter, one gets none. */
    private List<MethodSpec> singleListeners() {
        var names = new HashSet<String>();
        return topics.list().stream()
                .map(this::singleListener)
                .filter(each -> names.add(each.name()))
                .toList();
    }

    private MethodSpec singleListener(Topics.Topic topic) {
        var name = topic.method().name();
        var receiver = CodeBlock.of("receiver");
        var listeners =
                isShared(topic)
                        ? ofKind(topic, receiver)
                        : CodeBlock.of(
                                "$T.none()$L", ModuleClasses.LISTENERS, json(topic, receiver));
        var type =
                ParameterizedTypeName.get(
                        ModuleClasses.LISTENERS.nestedClass("Typed"), eventType(topic));
        return MethodSpec.methodBuilder(
                        "on" + Character.toUpperCase(name.charAt(0)) + name.substring(1))
                .addJavadoc("Lets {@code receiver} receive only the events of {@code $L}.\n", name)
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .addParameter(type, "receiver")
                .returns(ModuleClasses.LISTENERS)
                .addStatement(returnTyped(listeners, List.of(topic)))
                .build();
    }

    private CodeBlock returnTyped(CodeBlock listeners, List<Topics.Topic> received) {
        var code =
                CodeBlock.builder()
                        .add("return $T.declare($L", ModuleClasses.EVENT_TYPES, listeners);
        for (var topic : received) {
            var type = eventType(topic);
            code.add(
                    ", $T.class",
                    type instanceof ParameterizedTypeName generic ? generic.rawType() : type);
        }
        return code.add(")").build();
    }

    private CodeBlock json(Topics.Topic topic, CodeBlock receiver) {
        return CodeBlock.of(".json($S, $L, SHAPES, $L)", topic.name(), codec(topic), receiver);
    }

    private CodeBlock ofKind(Topics.Topic topic, CodeBlock receiver) {
        return CodeBlock.of(
                "$L.listeners($S, $L, SHAPES, $L)",
                shared(topic),
                topic.kind(),
                codec(topic),
                receiver);
    }

    private boolean isShared(Topics.Topic topic) {
        return topics.sharing(topic).stream().anyMatch(each -> !each.kind().isEmpty());
    }

    private CodeBlock shared(Topics.Topic topic) {
        var kinds =
                topics.sharing(topic).stream()
                        .map(each -> CodeBlock.of("$S", each.kind()))
                        .collect(CodeBlock.joining(", "));
        return CodeBlock.of("$T.of($S, $L)", ModuleClasses.SHARED_TOPIC, topic.name(), kinds);
    }

    private MethodSpec publisher() {
        return MethodSpec.methodBuilder("publisher")
                .addJavadoc("A publisher: each call of one of its methods publishes an event.\n")
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .addParameter(ModuleClasses.BROKER, "broker")
                .returns(contract)
                .addStatement("return new $T(broker)", types.generated("Topics"))
                .build();
    }

    private MethodSpec publisherOf(Topics.Topic topic) {
        return MethodSpec.methodBuilder(topic.method().name())
                .addJavadoc("Publishes to {@code $L}.\n", topic.name())
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .addParameter(ModuleClasses.BROKER, "broker")
                .returns(publisherType(topic))
                .addStatement("return $L", topic.kind().isEmpty() ? plain(topic) : labelled(topic))
                .build();
    }

    private CodeBlock plain(Topics.Topic topic) {
        return CodeBlock.of(
                "$T.json(broker, $S, $L$L)",
                ModuleClasses.PUBLISHER,
                topic.name(),
                codec(topic),
                key(topic));
    }

    private CodeBlock labelled(Topics.Topic topic) {
        return CodeBlock.of(
                "$L.publisher(broker, $S, $L$L)",
                shared(topic),
                topic.kind(),
                codec(topic),
                topic.key().isEmpty() ? CodeBlock.of(", event -> null") : key(topic));
    }

    private CodeBlock key(Topics.Topic topic) {
        if (topic.wrappedKey().isPresent()) {
            var key = CodeBlock.of("event.$L()", topic.key());
            return CodeBlock.of(
                    ", event -> $L == null ? null : $L",
                    key,
                    WrapperCode.unwrapped(topic.wrappedKey().get(), key));
        }
        return topic.key().isEmpty()
                ? CodeBlock.of("")
                : CodeBlock.of(", $T::$L", eventType(topic), topic.key());
    }

    private MethodSpec publish(Topics.Topic topic) {
        var method = topic.method();
        var code =
                MethodSpec.methodBuilder(method.name())
                        .addAnnotation(Override.class)
                        .addModifiers(Modifier.PUBLIC)
                        .addParameter(eventType(topic), topic.event().name())
                        .addStatement("this.$L.publish($L)", method.name(), topic.event().name());
        if (method.deprecated()) {
            code.addAnnotation(Deprecated.class);
        }
        return code.build();
    }

    private TypeName eventType(Topics.Topic topic) {
        return types.of(topic.event().use());
    }

    private TypeName publisherType(Topics.Topic topic) {
        return ParameterizedTypeName.get(ModuleClasses.PUBLISHER, eventType(topic));
    }

    private CodeBlock codec(Topics.Topic topic) {
        return names.codec(CodecNames.body(topic.event().use()));
    }
}
