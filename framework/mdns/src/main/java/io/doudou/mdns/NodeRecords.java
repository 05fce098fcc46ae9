package io.doudou.mdns;

import io.doudou.mdns.wire.DnsLimits;
import io.doudou.mdns.wire.DnsMessage;
import io.doudou.mdns.wire.DnsNames;
import io.doudou.mdns.wire.DnsWriter;
import io.doudou.mdns.wire.Question;
import io.doudou.mdns.wire.RecordType;
import io.doudou.mdns.wire.ResourceRecord;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The DNS records of one node under one name, in go-micro's order. Immutable.
 *
 * <p>Each response is about one node, because go-micro reads only one node per message.
 */
record NodeRecords(
        String service,
        String instance,
        String host,
        InetAddress address,
        int port,
        List<String> text) {

    /** The TTL of go-micro's records, in seconds. */
    static final long TTL = 120;

    /** The port that go-micro writes for a list entry, which is only a name. */
    private static final int LIST_PORT = 9999;

    private static final int PRIORITY = 10;
    private static final int WEIGHT = 1;

    /** The pseudo-service whose instances are the names of all services. */
    static final String LIST = "_services";

    NodeRecords {
        text = List.copyOf(text);
    }

    /**
     * The records of a node.
     *
     * @throws IllegalArgumentException when a name or the message cannot be sent, with the reason
     */
    static NodeRecords node(Publication node, String domain, String host) {
        var whole = node(node, domain, host, node.payload().pieces());
        if (whole.bytes() <= DnsLimits.SENT_BYTES_MAX) {
            return whole;
        }
        var less = node(node, domain, host, node.withoutEndpoints().payload().pieces());
        if (less.bytes() <= DnsLimits.SENT_BYTES_MAX) {
            return less;
        }
        throw new IllegalArgumentException(
                "node %s of service %s needs a message of %s bytes, but the limit is %s: announce less metadata"
                        .formatted(
                                node.id(),
                                node.payload().service(),
                                less.bytes(),
                                DnsLimits.SENT_BYTES_MAX));
    }

    private static NodeRecords node(
            Publication node, String domain, String host, List<String> text) {
        var service = named(node.payload().service(), domain);
        var instance = named(node.id(), service);
        return new NodeRecords(service, instance, host, node.address(), node.port(), text);
    }

    /** The entry by which a service is listed. */
    static NodeRecords list(String name, String domain, String host) {
        var service = named(LIST, domain);
        var nowhere = InetAddress.ofLiteral("0.0.0.0");
        return new NodeRecords(service, named(name, service), host, nowhere, LIST_PORT, List.of());
    }

    /** The response to a question, if that is about this name. */
    Optional<DnsMessage> answer(Question question) {
        var name = Domains.key(question.name());
        if (name.equals(Domains.key(service)) && question.asksFor(RecordType.PTR)) {
            var records = new ArrayList<ResourceRecord>();
            records.add(new ResourceRecord.Pointer(service, TTL, instance));
            records.addAll(records(TTL));
            return Optional.of(DnsMessage.answer(question, records));
        }
        return name.equals(Domains.key(instance))
                ? Optional.of(DnsMessage.answer(question, records(TTL)))
                : Optional.empty();
    }

    /** Asks whether another program has the name already. */
    DnsMessage probe() {
        // Priority and weight are those of go-micro's probes.
        return DnsMessage.probe(
                Question.of(instance, RecordType.PTR),
                List.of(
                        new ResourceRecord.Place(instance, TTL, 0, 0, port, host),
                        new ResourceRecord.Text(instance, TTL, text)));
    }

    /** The unsolicited announcement. */
    DnsMessage announcement() {
        return DnsMessage.announcement(records(TTL));
    }

    /** The goodbye message, which withdraws the records. */
    DnsMessage goodbye() {
        return DnsMessage.announcement(records(0));
    }

    private List<ResourceRecord> records(long ttl) {
        return List.of(
                new ResourceRecord.Place(instance, ttl, PRIORITY, WEIGHT, port, host),
                new ResourceRecord.Host(host, ttl, address),
                new ResourceRecord.Text(instance, ttl, text));
    }

    private int bytes() {
        return DnsWriter.write(answer(Question.of(service, RecordType.PTR)).orElseThrow()).length;
    }

    /**
     * The name of an instance; dots in the name of a service or node separate labels, as in
     * go-micro.
     */
    static String named(String name, String parent) {
        var whole = name + "." + parent;
        if (name.isEmpty() || name.indexOf('\\') >= 0 || !DnsNames.isName(whole)) {
            throw new IllegalArgumentException(
                    "\"%s\" cannot be a name in %s: each label needs 1 to %s bytes and no backslash, and the whole name at most %s bytes"
                            .formatted(
                                    name,
                                    parent,
                                    DnsLimits.LABEL_BYTES_MAX,
                                    DnsLimits.NAME_BYTES_MAX));
        }
        return whole;
    }
}
