package io.doudou.cli.change;

import io.doudou.broker.SharedTopic;
import io.doudou.comparison.Break;
import io.doudou.comparison.Comparison;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the parts of two contracts that are compared with each other. */
final class Sections {
    private Sections() {}

    static List<Section> ofKind(List<Section> all, Section.Kind kind) {
        return all.stream().filter(section -> section.kind() == kind).toList();
    }

    /** Whether these are two versions of a service or table: one of its two names may change. */
    static boolean match(Section one, Section other) {
        return one.kind() == other.kind()
                && (one.name().equals(other.name()) || one.javaName().equals(other.javaName()));
    }

    static List<Section> matching(List<Section> all, List<Section> others) {
        return all.stream().filter(one -> others.stream().anyMatch(it -> match(one, it))).toList();
    }

    /** A copy with the chosen methods or topics, and all types. */
    static Section only(Section section, Predicate<String> isChosen) {
        var operations = Set.copyOf(section.operations());
        var blocks =
                section.blocks().stream()
                        .filter(it -> !operations.contains(it) || isChosen.test(it.name()));
        return section.with(blocks.toList());
    }

    /** Each declaration of a topic, without the other topics of its interface. */
    static List<Section> ofTopic(List<Section> all, String topic) {
        return ofKind(all, Section.Kind.TOPICS).stream()
                .map(section -> only(section, name -> SharedTopic.topicOf(name).equals(topic)))
                .filter(section -> !section.operations().isEmpty())
                .toList();
    }

    static List<String> topics(List<Section> all) {
        return ofKind(all, Section.Kind.TOPICS).stream()
                .flatMap(section -> section.operations().stream())
                .map(block -> SharedTopic.topicOf(block.name()))
                .distinct()
                .toList();
    }

    static List<Break> breaks(List<Section> before, List<Section> after) {
        return Comparison.between(
                Contract.of(before), Contract.of(after), LocalDate.now(ZoneOffset.UTC));
    }

    /** The breaks, without those of gRPC and go-micro if the service speaks only HTTP. */
    static List<Break> breaks(List<Section> before, List<Section> after, boolean isHttpOnly) {
        return isHttpOnly
                ? breaks(
                        before.stream().map(Section::overHttp).toList(),
                        after.stream().map(Section::overHttp).toList())
                : breaks(before, after);
    }
}
