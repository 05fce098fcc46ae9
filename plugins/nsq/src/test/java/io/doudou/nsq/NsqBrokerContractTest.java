package io.doudou.nsq;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.broker.Broker;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.plugin.PluginOptions;
import io.doudou.testkit.BrokerContract;
import io.doudou.testkit.BrokerOperator;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.silence.SilentRelay;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import java.io.IOException;
import java.util.OptionalLong;

/** One nsqd keeps the order of messages for as long as they fit into its memory. */
@Tag("system")
class NsqBrokerContractTest extends BrokerContract
        implements BrokerOperator.Gaps,
                BrokerOperator.Outages,
                BrokerOperator.Resources,
                BrokerOperator.Rights {

    @AutoClose private static NsqServer server;
    @AutoClose private NsqServer guarded;
    @AutoClose private Authorizer authorizer;
    @AutoClose private SilentRelay relay;
    private int relayPort;

    @BeforeAll
    static void startServer() {
        server = new NsqServer("--mem-queue-size=20000", "--max-msg-size=2000000");
    }

    @Override
    protected Broker open() {
        return NsqServer.open(server.emptied().settings());
    }

    @Override
    protected Broker publisher(Broker opened) {
        return NsqServer.open(server.settings());
    }

    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.BACK_PRESSURE;
    }

    @Override
    protected boolean holdsMessagesForFirstSubscriber() {
        return true;
    }

    @Override
    public OptionalLong dropUnread(String topic, String queue) {
        eventually(() -> server.topics().stream().allMatch(each -> each.depth() == 0));
        server.post("/channel/delete?topic=" + topic + "&channel=" + queue);
        return OptionalLong.empty();
    }

    @Override
    public Broker openCutOff() {
        relayPort = FreePort.find();
        return NsqServer.open(
                server.settings().with(NsqOptions.ADDRESS, server.address(relayPort)));
    }

    @Override
    public void reconnect() throws IOException {
        relay = new SilentRelay(relayPort, server.port());
    }

    @Override
    public Broker openWithoutCreating() {
        return NsqServer.open(server.settings().with(PluginOptions.BROKER_CREATE, false));
    }

    @Override
    public boolean hasResourcesOf(String topic) {
        return server.topics().stream().anyMatch(each -> each.name().contains(topic));
    }

    @Override
    public void createResources(String topic, String queue) {
        server.createChannel(topic, queue);
        server.createChannel("dead." + topic + "." + queue, "doudou");
    }

    @Override
    public Broker openWithLeastRights(String topic, String queue) throws IOException {
        authorizer = new Authorizer(topic, topic + ".dead", "dead." + topic + "." + queue);
        guarded = new NsqServer(authorizer.argument());
        return NsqServer.open(guarded.settings().with(NsqOptions.SECRET, Authorizer.SECRET));
    }

    /** An nsqd checks this right only when a connection subscribes. */
    @Override
    public void allowReceiving(boolean isAllowed) throws Exception {
        authorizer.allowSubscribing(isAllowed);
        if (!isAllowed) {
            guarded.restart();
        }
    }
}
