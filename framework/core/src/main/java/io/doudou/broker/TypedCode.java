package io.doudou.broker;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problem;
import io.doudou.fault.Problems;
import io.doudou.memory.Decoding;
import io.doudou.memory.DecodingBudget;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/**
 * Decodes events for a typed receiver.
 *
 * @param topic as it was declared, and as the descriptors list it
 * @param kind empty for events without one
 */
record TypedCode<T>(
        String topic,
        String kind,
        JsonCodec<T> codec,
        Supplier<ServiceShapes> shapes,
        Listeners.Typed<? super T> receiver)
        implements Handler.Code {

    /** A large event counts against the decoding budget until its receiver returns. */
    @Override
    public void receive(Delivery delivery, EventReading reading, Handler.Guard guard)
            throws Exception {
        var plain = EventKinds.unlabelled(delivery, kind);
        if (Decoding.isSmall(delivery.message().bytes())) {
            pass(delivery, read(plain, reading), guard);
            return;
        }
        Decoding.scope(() -> {
            pass(delivery, readCharged(plain, reading), guard);
            return delivery;
        });
    }

    private void pass(Delivery delivery, T event, Handler.Guard guard) throws Exception {
        guard.pass(delivery, event, _ -> receiver.receive(event));
    }

    private T readCharged(Delivery delivery, EventReading reading) {
        try {
            return Decoding.charged(() -> read(delivery, reading));
        } catch (Fault fault) {
            if (fault.equals(DecodingBudget.tooLarge())) {
                throw new Malformed(delivery.topic() + ": " + fault.detail(), fault);
            }
            throw fault.equals(DecodingBudget.busy())
                    ? new MemoryShortage(delivery.topic(), fault)
                    : fault;
        }
    }

    private T read(Delivery delivery, EventReading reading) {
        var shape = shapes.get().topic(SharedTopic.qualified(topic, kind));
        var problems = new Problems();
        @Nullable T event = EventBodies.read(delivery, shape, reading, codec, problems);
        if (problems.count() > 0 || event == null) {
            var summary = summary(problems);
            var mayBeZero =
                    shape.isPresent()
                            && (summary.contains(" is required")
                                    || summary.contains(" not be null"))
                            && reading.missing().isUnknown(delivery.message());
            var remedy = mayBeZero ? "; " + MissingValues.REMEDY : "";
            throw new Malformed(
                    delivery.topic() + ": the event is invalid: " + summary + remedy,
                    NewerEvents.cause(problems.list()));
        }
        return event;
    }

    private static String summary(Problems problems) {
        return String.join("; ", problems.list().stream().map(Problem::sentence).toList());
    }
}
