package io.doudou.pubsub;

import com.google.api.gax.core.CredentialsProvider;
import com.google.api.gax.grpc.GrpcTransportChannel;
import com.google.api.gax.rpc.FixedTransportChannelProvider;
import com.google.api.gax.rpc.TransportChannelProvider;

import io.doudou.option.Settings;
import io.doudou.plugin.Trust;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;

/**
 * Creates gRPC channels to Pub/Sub or to an emulator; a channel connects on first use. Immutable.
 *
 * @param security plain text for an emulator
 */
record Connections(String address, ChannelCredentials security, CredentialsProvider credentials) {

    /** Twice the largest batch of messages that Pub/Sub sends. */
    private static final int RESPONSE_BYTES_MAX = 20 << 20;

    private static final long KEEP_ALIVE_SECONDS = 30;
    private static final long PING_TIMEOUT_SECONDS = 10;

    /**
     * Connections as the settings describe them.
     *
     * @throws IllegalArgumentException when the file with certificates cannot be used
     */
    static Connections of(Settings settings, CredentialsProvider credentials) {
        var emulator = settings.get(PubsubOptions.EMULATOR);
        return emulator.isEmpty()
                ? new Connections(settings.get(PubsubOptions.ADDRESS), tls(settings), credentials)
                : new Connections(emulator, InsecureChannelCredentials.create(), credentials);
    }

    private static ChannelCredentials tls(Settings settings) {
        var trust = settings.get(PubsubOptions.TRUST);
        if (trust.isBlank()) {
            return TlsChannelCredentials.create();
        }
        // Validates the file, because the library does not say what is wrong with it.
        var _ = Trust.context(settings, PubsubOptions.TRUST);
        try {
            return TlsChannelCredentials.newBuilder().trustManager(new File(trust)).build();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    ManagedChannel open() {
        return Grpc.newChannelBuilder(address, security)
                .disableServiceConfigLookUp()
                .maxInboundMessageSize(RESPONSE_BYTES_MAX)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .build();
    }

    static TransportChannelProvider provider(ManagedChannel channel) {
        return FixedTransportChannelProvider.create(GrpcTransportChannel.create(channel));
    }
}
