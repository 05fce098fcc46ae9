package io.doudou.nsq;

import io.doudou.broker.Broker;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.BrokerPlugin;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Random;

/** Adds the broker {@code nsq}. */
public final class NsqBrokerPlugin implements BrokerPlugin {

    /** For the service loader. */
    public NsqBrokerPlugin() {}

    @Override
    public String name() {
        return "nsq";
    }

    @Override
    public List<Option<?>> options() {
        return NsqOptions.ALL;
    }

    @Override
    public Broker open(Settings settings) {
        return new NsqBroker(settings, Ticker.system(), new Random());
    }
}
