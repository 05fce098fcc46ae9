package io.doudou.generator.model;

import java.util.List;
import java.util.Optional;

/**
 * One topic interface.
 *
 * @param contract a synthetic service for generating codecs: each method has its event as its body
 * @param list the topics in source order, one for each method of the contract
 */
public record Topics(Service contract, List<Topic> list) {

    public Topics {
        list = List.copyOf(list);
    }

    /** The methods that have the same topic as this one, including it. */
    public List<Topic> sharing(Topic topic) {
        return list.stream().filter(each -> each.name().equals(topic.name())).toList();
    }

    /**
     * One topic, or one kind of its events.
     *
     * @param method the method that declares it
     * @param name the topic name
     * @param kind tells its events from those of other methods of the topic; may be empty
     * @param key the event component that is the message key; empty if none
     * @param wrappedKey the key's type, if the message has the value that it stands for
     */
    public record Topic(
            Method method, String name, String kind, String key, Optional<Type.Scalar> wrappedKey) {

        /** Its name in contract and message descriptors, as {@code SharedTopic} expects it. */
        public String qualifiedName() {
            return kind.isEmpty() ? name : name + ";kind=" + kind;
        }

        /** The parameter that holds the event. */
        public Parameter event() {
            return method.parameters().getFirst();
        }
    }
}
