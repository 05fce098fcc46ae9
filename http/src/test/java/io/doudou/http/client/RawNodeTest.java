package io.doudou.http.client;

import static io.doudou.http.client.NodeClients.GET;
import static io.doudou.http.client.NodeClients.body;
import static io.doudou.http.client.NodeClients.later;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.socket.Insides;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.NodeResponse.Shape;

import org.junit.jupiter.api.AfterEach;

import java.io.IOException;
import java.io.InputStream;

/** Tests with one node, whose bytes they choose, and its client. */
abstract class RawNodeTest {

    static final int RESPONSE_BYTES_MAX = 64 << 10;

    final NodeClients clients = new NodeClients(RESPONSE_BYTES_MAX);
    RawNode node;
    HttpNodeClient client;

    @AfterEach
    void close() {
        client.connections().close();
        node.close();
        clients.close();
    }

    /** Starts a node that does this on each connection, and then closes it. */
    void converse(RawNode.Conversation conversation) throws IOException {
        start(new RawNode(conversation));
    }

    /** Starts a node that answers every request with the same bytes. */
    void respond(String response) throws IOException {
        start(RawNode.saying(response));
    }

    /**
     * Like {@link #converse}, for a connection that is open already, because on a busy machine a
     * short time limit may end before one is.
     */
    void converseOnOpenConnection(RawNode.Conversation conversation) throws IOException {
        converse(
                line -> {
                    line.request();
                    line.say(RawNode.ok("open"));
                    conversation.with(line);
                });
        assertThat(get()).isEqualTo("open");
    }

    void start(RawNode started) {
        node = started;
        client = clients.to(started);
    }

    NodeResponse send() {
        return client.send(GET, later(), Shape.WHOLE);
    }

    /** The body of the response to a request. */
    String get() {
        return body(send());
    }

    InputStream stream() {
        var response = client.send(GET, later(), Shape.STREAM);
        return ((NodeResponse.Flow) response.content()).stream();
    }

    int openConnections() {
        return Insides.count(client.connections());
    }
}
