package io.doudou.wiring;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Section;
import io.doudou.contract.WiringLine;
import io.doudou.contract.WiringLine.Kind;
import io.doudou.wiring.CallsInCode.Call;
import io.doudou.wiring.CallsInCode.Value;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the topics that compiled code publishes and receives, and its queues. */
final class EventsInCode {

    private static final String LISTENERS = "io.doudou.broker.Listeners";

    /** Stands for a topic whose name is computed. */
    private static final String COMPUTED = "${}";

    private final Map<String, Section> sections;
    private final Set<WiringLine> lines = new HashSet<>();

    /**
     * @param sections by the names of their types
     */
    EventsInCode(Map<String, Section> sections) {
        this.sections = sections;
    }

    /** A topic that has a queue needs no line without one. */
    Set<WiringLine> lines() {
        var all = new HashSet<>(lines);
        lines.stream()
                .filter(it -> it.names().size() > 1)
                .forEach(it -> all.remove(Kind.RECEIVES.of(it.name())));
        return all;
    }

    /** Notes a call, and returns the topics of its result. */
    Value read(Call call) {
        if (call.namesQueue()) {
            addQueues(call.operand(0).names(), call.operands().getLast());
        }
        if (call.owner().endsWith("Topics")) {
            return readGenerated(call);
        }
        if (call.owner().equals(LISTENERS)) {
            return readListeners(call);
        }
        if (call.is("io.doudou.app.Application", "subscribe") && call.operands().size() > 2) {
            receive(List.of(topic(call.operand(1))));
        } else if (call.name().equals("publish")
                && call.operands().size() == 3
                && call.owner().startsWith("io.doudou.")) {
            publish(List.of(topic(call.operand(1))));
        } else if (call.owner().equals("io.doudou.broker.Publisher")
                && call.result().equals(call.owner())
                && call.operands().size() > 2) {
            publish(List.of(topic(call.operand(1))));
        }
        return Value.UNKNOWN;
    }

    private Value readGenerated(Call call) {
        var section = sections.get(call.owner().replaceFirst("Topics$", ""));
        if (section == null) {
            return readForeign(call);
        }
        var topics =
                section.operations().stream()
                        .filter(it -> isMeant(it, call))
                        .map(it -> it.name().replaceFirst(";kind=.*", ""))
                        .toList();
        if (call.result().equals(LISTENERS)) {
            return receive(topics);
        }
        publish(topics);
        return Value.UNKNOWN;
    }

    /** The contract of an interface from another repository is not read. */
    private Value readForeign(Call call) {
        if (call.name().equals("publisher") || call.result().equals("io.doudou.broker.Publisher")) {
            publish(List.of(COMPUTED));
        }
        return call.result().equals(LISTENERS) ? receive(List.of(COMPUTED)) : Value.UNKNOWN;
    }

    private static boolean isMeant(Block topic, Call call) {
        var method = topic.get(Attribute.METHOD);
        return List.of("of", "publisher", method).contains(call.name())
                || call.name().equalsIgnoreCase("on" + method);
    }

    private Value readListeners(Call call) {
        var topics = new HashSet<String>();
        call.operands().forEach(it -> topics.addAll(it.names()));
        if (call.name().equals("on") || call.name().equals("json")) {
            topics.addAll(receive(List.of(topic(call.operand(1)))).names());
        } else if (call.name().equals("and")
                && call.operands().stream().anyMatch(it -> it.names().isEmpty())) {
            topics.add(COMPUTED);
        }
        return new Value("", topics);
    }

    private void addQueues(Set<String> topics, Value name) {
        if (topics.isEmpty()
                || !name.isText()
                || isComputed(name.text())
                || topics.stream().anyMatch(EventsInCode::isComputed)) {
            lines.add(Kind.RECEIVES.of(WiringLine.ANY));
        }
        if (name.isText() && !isComputed(name.text())) {
            topics.stream()
                    .filter(it -> !isComputed(it))
                    .forEach(it -> lines.add(Kind.RECEIVES.of(it, name.text())));
        }
    }

    private Value receive(List<String> topics) {
        add(Kind.RECEIVES, topics);
        return new Value("", Set.copyOf(topics));
    }

    private void publish(List<String> topics) {
        add(Kind.PUBLISHES, topics);
    }

    private void add(Kind kind, List<String> topics) {
        topics.forEach(it -> lines.add(kind.of(isComputed(it) ? WiringLine.ANY : it)));
    }

    private static String topic(Value name) {
        return name.isText() ? name.text() : COMPUTED;
    }

    /** A name may refer to a setting. */
    private static boolean isComputed(String name) {
        return name.contains("${");
    }
}
