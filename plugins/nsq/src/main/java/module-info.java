/** Broker on NSQ. */
module io.doudou.nsq {
    exports io.doudou.nsq.option;

    requires java.net.http;
    requires transitive io.doudou.core;
    requires transitive org.jspecify;

    provides io.doudou.plugin.Plugin with
            io.doudou.nsq.NsqBrokerPlugin;
}
