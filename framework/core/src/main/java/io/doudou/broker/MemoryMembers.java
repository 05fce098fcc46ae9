package io.doudou.broker;

import io.doudou.call.CallScope;
import io.doudou.fault.Unreachable;

import java.util.List;

/** Direct delivery to the subscriptions of the in-memory broker, on the sender's thread. */
record MemoryMembers(Subscriptions<MemorySubscription> subscriptions) implements DirectDelivery {

    @Override
    public List<Member> members() {
        return subscriptions.open().stream().map(MemorySubscription::member).toList();
    }

    @Override
    public List<Member> members(String topic) {
        return members().stream().filter(member -> member.topic().equals(topic)).toList();
    }

    @Override
    public Verdict deliver(Member member, Message message, Progress progress) {
        var sent = message.sentIn(CallScope.current());
        return subscriptions.open().stream()
                .filter(subscription -> subscription.member().equals(member))
                .findFirst()
                .flatMap(subscription -> subscription.dispatcher().attempt(sent, progress))
                .orElseThrow(() ->
                        new Unreachable("a subscription to " + member.topic() + " has ended"));
    }
}
