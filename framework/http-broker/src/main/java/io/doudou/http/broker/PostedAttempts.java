package io.doudou.http.broker;

import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Message;
import io.doudou.call.CallScope;
import io.doudou.fault.Unreachable;
import io.doudou.http.client.Clients;
import io.doudou.http.text.Percent;
import io.doudou.http.topic.Subscriber;
import io.doudou.http.topic.Subscribers;
import io.doudou.time.Ticker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Direct delivery over HTTP: posts a message to one subscriber, for one attempt.
 *
 * @param closeUnused closes the connections to processes that have no subscriptions
 */
record PostedAttempts(Subscribers subscribers, Clients clients, Runnable closeUnused, Ticker ticker)
        implements DirectDelivery {

    private static final int DEAD_LETTER = 500;

    @Override
    public List<Member> members() {
        var all = new ArrayList<Member>();
        subscribers.byTopic().forEach((topic, found) -> all.addAll(members(topic, found)));
        return all;
    }

    @Override
    public List<Member> members(String topic) {
        return members(topic, subscribers.of(topic));
    }

    private static List<Member> members(String topic, List<Subscriber> found) {
        return found.stream().map(each -> member(topic, each)).toList();
    }

    private static Member member(String topic, Subscriber subscriber) {
        var queue = Optional.of(subscriber.queue()).filter(name -> !name.isEmpty());
        return new Member(subscriber.id(), topic, queue, subscriber.concurrency());
    }

    /** Asks again while the receiver runs, which the subscription's time limit ends. */
    @Override
    public Verdict deliver(Member member, Message message, Progress progress) {
        closeUnused.run();
        var subscriber = find(member);
        var sent = message.sentIn(CallScope.current());
        var parameter =
                "&" + AttemptFormat.PARAMETER + "=" + Percent.encode(AttemptFormat.text(progress));
        PostedMessage posted;
        PostedMessage.Reply reply;
        do {
            posted = new PostedMessage(clients, member.topic(), sent, ticker);
            reply = posted.sendTo(subscriber, parameter);
        } while (reply.status() == AttemptFormat.STATUS
                && reply.text().equals(AttemptFormat.RUNNING));
        var refusal = posted.refusalMessage(subscriber, reply.status());
        return verdict(reply, refusal).orElseThrow(() -> new Unreachable(refusal));
    }

    private Subscriber find(Member member) {
        return subscribers.of(member.topic()).stream()
                .filter(each -> each.id().equals(member.id()))
                .findFirst()
                .orElseThrow(() ->
                        new Unreachable("a subscription to " + member.topic() + " has ended"));
    }

    /** A subscriber that knows no single attempts makes all of its own, and responds with 500. */
    private static Optional<Verdict> verdict(PostedMessage.Reply reply, String refusal) {
        if (reply.status() / 100 == 2) {
            return Optional.of(new Handled());
        }
        return switch (reply.status()) {
            case DEAD_LETTER -> Optional.of(new GivenUp(refusal + ": " + reply.text()));
            case AttemptFormat.STATUS -> AttemptFormat.verdict(reply.text());
            default -> Optional.empty();
        };
    }
}
