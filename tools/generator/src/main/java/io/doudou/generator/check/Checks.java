package io.doudou.generator.check;

import io.doudou.generator.model.Problem;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Topics;

import java.util.List;
import java.util.stream.Stream;

/** Runs all checks on a service or topic interface. */
public final class Checks {

    private Checks() {}

    /** Returns all rule violations of a topic interface. */
    public static List<Problem> of(Topics topics) {
        return Stream.of(TopicRules.of(topics), NameRules.of(topics.contract()))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns all rule violations of a service; empty if there are none. */
    public static List<Problem> of(Service service) {
        return Stream.of(
                        RouteRules.of(service),
                        PlaceRules.of(service),
                        ContentRules.of(service),
                        FileRules.of(service),
                        StreamRules.of(service),
                        StatusRules.of(service),
                        RemoteRules.of(service),
                        ChangeRules.of(service),
                        ToolRules.of(service),
                        NameRules.of(service))
                .flatMap(List::stream)
                .toList();
    }
}
