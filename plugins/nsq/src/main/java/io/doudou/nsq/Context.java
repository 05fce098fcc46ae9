package io.doudou.nsq;

import io.doudou.broker.Dispatcher;
import io.doudou.broker.Incidents;
import io.doudou.broker.Need;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

/**
 * What the subscriptions of one broker share.
 *
 * @param mayCreate whether topics and channels may be created
 */
record Context(
        Servers servers,
        Incidents incidents,
        Notices notices,
        Workers workers,
        Dispatcher.Context dispatchContext,
        boolean mayCreate) {

    Ticker ticker() {
        return dispatchContext.ticker();
    }

    static Need topic(String topic) {
        return Need.resource(
                "the topic " + topic,
                "curl -X POST 'http://NSQD:4151/topic/create?topic=%s'".formatted(topic));
    }

    static Need channel(String topic, String channel) {
        return Need.resource(
                "the channel %s of %s".formatted(channel, topic),
                "curl -X POST 'http://NSQD:4151/topic/create?topic=%1$s' 'http://NSQD:4151/channel/create?topic=%1$s&channel=%2$s'"
                        .formatted(topic, channel));
    }
}
