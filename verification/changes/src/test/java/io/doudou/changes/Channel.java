package io.doudou.changes;

import java.util.EnumSet;
import java.util.Set;

/** A way on which a value gets from one program to another. */
enum Channel {
    HTTP("http", "json"),
    GRPC("grpc", "protobuf"),
    MICRO_JSON("mucp", "json"),
    MICRO_PROTOBUF("mucp", "protobuf"),
    MICRO_MSGPACK("mucp", "msgpack"),
    MICRO_BSON("mucp", "bson"),
    EVENT("", "json"),
    EVENT_PROTOBUF("", "protobuf"),
    EVENT_MSGPACK("", "msgpack"),
    DATABASE("", "");

    final String scheme;
    final String codec;

    Channel(String scheme, String codec) {
        this.scheme = scheme;
        this.codec = codec;
    }

    static Set<Channel> of(Use use) {
        return switch (use) {
            case REQUEST, RESPONSE, METHOD -> EnumSet.range(HTTP, MICRO_BSON);
            case EVENT -> EnumSet.range(EVENT, EVENT_MSGPACK);
            case COLUMN, TABLE -> EnumSet.of(DATABASE);
        };
    }
}
