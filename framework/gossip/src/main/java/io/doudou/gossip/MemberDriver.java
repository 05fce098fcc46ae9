package io.doudou.gossip;

import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.ErrorReply;
import io.doudou.gossip.wire.PacketCodec;
import io.doudou.gossip.wire.PushPull;
import io.doudou.gossip.wire.Refusal;
import io.doudou.gossip.wire.StreamCodec;
import io.doudou.gossip.wire.StreamMessage;
import io.doudou.gossip.wire.WireLimits;
import io.doudou.plugin.OwnAddress;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Connects a {@link Membership} with the sockets: resolves addresses, enforces limits, and passes
 * on events. All methods run on the event loop.
 *
 * <p>While this member is alone and no dialect is configured, it adopts that of the first member
 * that it contacts. No other member knows it yet, so it simply restarts its membership.
 */
final class MemberDriver implements Outlet, Connections.Receiver, SeedJoiner.JoiningMember {

    private final ClusterConfig config;
    private final ClusterApplication application;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final ClusterLoop loop;
    private final Sockets sockets;
    private final String name;
    private final ClusterLog log;
    private final Drops drops = new Drops();
    private final Refusals refusals;
    private final SourceRates rates = new SourceRates();
    private final PacketCodec codec;
    private final Connections connections;
    private final AddressBook addressBook;
    private final DatagramSender sender;
    private final SeedRounds seeds;
    private final SeedJoiner seedJoiner;
    private final MemberChanges changes;
    private final @Nullable MemberFile memberFile;
    private final PendingResults pendingResults = new PendingResults();
    private Membership membership;
    private boolean isLeaving;
    private boolean isAlone = true;
    private boolean hasJoined;

    /**
     * The parts of the driver.
     *
     * @param workers run the threads that call listeners
     * @param random chooses members for probes and gossip
     * @param nonces source of unpredictable nonces for encryption
     */
    record Parts(
            ClusterLoop loop,
            Sockets sockets,
            Workers workers,
            Resolver.NameLookup names,
            Ticker ticker,
            RandomGenerator random,
            RandomGenerator nonces) {}

    MemberDriver(ClusterConfig config, ClusterApplication application, Bytes meta, Parts parts) {
        this.config = config;
        this.application = application;
        this.ticker = parts.ticker();
        this.random = parts.random();
        this.loop = parts.loop();
        this.sockets = parts.sockets();
        this.name = config.name(sockets.port());
        this.log = new ClusterLog(name, ticker);
        this.refusals = new Refusals(log);
        this.codec = new PacketCodec(config.envelope(), WireLimits.STANDARD, parts.nonces());
        var streamCodec = new StreamCodec(config.envelope(), WireLimits.STANDARD, parts.nonces());
        this.connections =
                new Connections(
                        loop.selector(),
                        config.family(),
                        streamCodec,
                        config.networks(),
                        this,
                        drops);
        var resolver = new Resolver(ticker, parts.names(), loop);
        var own = new OwnAddresses(config.bind(), sockets.port());
        this.addressBook = new AddressBook(config.dialect(), resolver);
        this.sender = new DatagramSender(sockets.datagrams(), addressBook, drops, log);
        this.seedJoiner = new SeedJoiner(this, connections, loop, ticker, log);
        this.seeds = new SeedRounds(resolver, ticker, own::contain, seedJoiner::resolved);
        this.changes = new MemberChanges(name, loop, parts.workers());
        this.memberFile =
                config.memberFile().map(file -> new MemberFile(file, log, ticker)).orElse(null);
        this.membership = membership(config.dialect(), meta);
    }

    private Membership membership(Dialect dialect, Bytes meta) {
        connections.timeout(config.profile(dialect).streamTimeout().toNanos());
        return new Membership(config.setup(dialect, sockets.port(), meta), codec, this, random);
    }

    // Called by the event loop.

    void start(Seeds first) {
        membership.start(ticker.nanos());
        seeds.add(first);
        publish();
    }

    void datagram(long nowNanos, InetSocketAddress from, byte[] array, int length) {
        if (!config.networks().allow(from.getAddress())) {
            drops.count(Drop.NOT_ALLOWED);
        } else if (!rates.allow(from.getAddress(), nowNanos)) {
            drops.count(Drop.STRANGER_RATE);
        } else {
            membership.datagram(nowNanos, addressBook.address(from), array, 0, length);
        }
    }

    long nextWakeNanos() {
        return Math.min(
                Math.min(
                        membership.nextWakeNanos(),
                        memberFile == null ? Long.MAX_VALUE : memberFile.nextWakeNanos()),
                Math.min(connections.earliestNanos(), seeds.nextWakeNanos()));
    }

    void wake(long nowNanos) {
        connections.expire(nowNanos);
        if (membership.nextWakeNanos() <= nowNanos) {
            membership.wake(nowNanos);
        }
        seeds.wake(nowNanos, isAlone());
        if (memberFile != null) {
            memberFile.wake(nowNanos);
        }
    }

    void afterTurn() {
        if (!changes.isEmpty()) {
            publish();
            rates.setMembers(addresses());
            remember();
        }
        if (hasJoined) {
            // Not before other threads can read the new list of members.
            seedJoiner.succeeded();
        }
    }

    private void publish() {
        changes.publish(membership.members());
        var isAloneNow = changes.others().isEmpty();
        if (isAloneNow && !isAlone) {
            seeds.retrySoon();
        }
        isAlone = isAloneNow;
    }

    void defect(Throwable defect) {
        drops.count(Drop.DEFECT);
        log.defect(defect);
    }

    void close() {
        connections.close();
        changes.close();
        seedJoiner.close();
        pendingResults.close();
    }

    long nanos() {
        return ticker.nanos();
    }

    Connections connections() {
        return connections;
    }

    ClusterLog log() {
        return log;
    }

    String name() {
        return name;
    }

    // ---- tasks of other threads

    Membership membership() {
        return membership;
    }

    MemberChanges changes() {
        return changes;
    }

    SeedJoiner seedJoiner() {
        return seedJoiner;
    }

    /** Completed when all others very probably know that this member leaves. */
    CompletableFuture<Boolean> leaveSpread() {
        return pendingResults.leaveSpread();
    }

    void join(Seeds more) {
        seeds.add(more);
    }

    void leave() {
        isLeaving = true;
        membership.leave(ticker.nanos());
    }

    void rejoin() {
        pendingResults.resetLeave();
        isLeaving = false;
        membership.rejoin(ticker.nanos());
    }

    Watch watch(Consumer<? super MemberEvent> listener) {
        publish();
        return changes.watch(listener);
    }

    CompletableFuture<Long> ping(String member) {
        return pendingResults.ping(membership.ping(ticker.nanos(), member));
    }

    ClusterStats stats() {
        return new ClusterStats(
                membership.stats(),
                addressBook.dialect(),
                connections.acceptedCount(),
                connections.openedCount(),
                drops.counts(),
                refusals.counts());
    }

    // ---- calls from the membership

    @Override
    public void send(Address to, byte[] packet) {
        sender.send(to, packet);
    }

    @Override
    public void open(long stream, Address to, StreamMessage message, long deadlineNanos) {
        var owner = membership;
        var end = deferredCallback(owner, stream);
        addressBook.find(
                to,
                socket -> connections.open(socket, message, deadlineNanos, end),
                () -> end.failed(StreamFailure.UNREACHABLE));
    }

    /**
     * Reports the end of a connection in a later task, never from within a call of the membership.
     */
    private OpenedConnection.ConnectionCallback deferredCallback(Membership owner, long stream) {
        return new OpenedConnection.ConnectionCallback() {
            @Override
            public void onResponse(@Nullable StreamMessage response) {
                if (response != null) {
                    task(owner, () -> deliverResponse(stream, response));
                }
            }

            @Override
            public void failed(StreamFailure why) {
                task(owner, () -> membership.streamFailed(ticker.nanos(), stream, why));
            }
        };
    }

    private void deliverResponse(long stream, StreamMessage response) {
        if (response instanceof ErrorReply error) {
            log.warnOnce(
                    "error reply " + error.text(),
                    "another member refused a message of this one: " + error.text());
        }
        membership.streamAnswered(ticker.nanos(), stream, response);
    }

    /** A task that runs only if the same membership is still in use. */
    private void task(Membership owner, Runnable task) {
        loop.execute(() -> {
            if (membership == owner) {
                task.run();
            }
        });
    }

    @Override
    public void changed(MemberEvent event) {
        changes.add(event);
        if (!event.member().name().equals(name)) {
            log.change(LogMessages.of(event));
            if (!event.member().isPresent()) {
                addressBook.find(event.member().address(), seeds::gone, () -> {});
            }
        }
    }

    @Override
    public void noticed(Notice notice) {
        switch (notice) {
            case Notice.JoinSucceeded success -> hasJoined = true;
            case Notice.LeaveSpread spread -> pendingResults.leaveIsSpread();
            case Notice.JoinFailed failure ->
                    addressBook.find(
                            failure.with(),
                            address -> joinFailed(failure, address),
                            () -> log.debug(LogMessages.of(notice)));
            case Notice.NameConflict conflict -> warn(notice);
            case Notice.DatagramsBlocked blocked -> warn(notice);
            case Notice.IncarnationsExhausted exhausted -> warn(notice);
            case Notice.TableFull full -> warn(notice);
            case Notice.MemberRefused refused -> warn(notice);
            case Notice.VersionsDiffer differ -> warn(notice);
            case Notice.StoodStill still -> log.info(LogMessages.of(notice));
        }
    }

    /** Former members are tried for days, and most have gone for good. */
    private void joinFailed(Notice.JoinFailed failure, InetSocketAddress address) {
        var isRejected =
                failure.why() == StreamFailure.CLOSED || failure.why() == StreamFailure.MALFORMED;
        if (isRejected || seedJoiner.hasSeed(address)) {
            warn(failure);
        } else {
            log.debug(LogMessages.of(failure));
        }
        seedJoiner.failed(address);
    }

    private void warn(Notice notice) {
        log.warnOnce(LogMessages.kind(notice), LogMessages.of(notice));
    }

    @Override
    public void received(Bytes payload) {
        application.received(payload);
    }

    @Override
    public void knownTo(Address stranger) {
        if (!isLeaving) {
            addressBook.find(stranger, seedJoiner::rejoinThrough, () -> {});
        }
    }

    @Override
    public void unreached(Address own) {
        log.warn(LogMessages.unreached(own));
    }

    @Override
    public void answered(Member member, long roundTripNanos) {
        application.answered(member, roundTripNanos);
    }

    @Override
    public Bytes localState(boolean joins) {
        return application.localState(joins);
    }

    @Override
    public void merged(Bytes state, boolean joins) {
        application.merged(state, joins);
    }

    @Override
    public void pinged(long ping, long roundTripNanos) {
        pendingResults.pinged(ping, roundTripNanos);
    }

    @Override
    public void refused(Address from, Refusal why) {
        refusals.count("a datagram", from.host().toString(), why);
    }

    // ---- messages on connections

    @Override
    public Optional<StreamMessage> received(InetSocketAddress from, StreamMessage message) {
        if (message instanceof PushPull exchange) {
            negotiateDialect(exchange, from);
        }
        return membership.streamReceived(ticker.nanos(), addressBook.address(from), message);
    }

    @Override
    public void refused(InetSocketAddress from, Refusal why) {
        refusals.count("a message on a connection", OwnAddress.text(from.getAddress()), why);
    }

    // ---- joining

    /** Whether no other member is known, including changes of this round. */
    @Override
    public boolean isAlone() {
        return changes.isEmpty()
                ? isAlone
                : membership.members().stream().noneMatch(changes::isPresentOther);
    }

    @Override
    public void join(InetSocketAddress seed) {
        membership.join(ticker.nanos(), addressBook.address(seed));
    }

    @Override
    public void remember(List<InetSocketAddress> addresses) {
        membership.seeds(addresses.stream().map(addressBook::address).toList());
    }

    @Override
    public boolean negotiateDialect(PushPull exchange, InetSocketAddress with) {
        var other = DialectDetector.of(exchange);
        if (other.isEmpty() || other.get() == addressBook.dialect()) {
            return true;
        }
        if (config.isDialectAuto() && isAlone() && !isLeaving && config.supports(other.get())) {
            use(other.get(), with);
            return true;
        }
        log.warnOnce(
                "dialect " + with.getAddress(),
                LogMessages.dialectDiffers(with, other.get(), addressBook.dialect()));
        return false;
    }

    private void use(Dialect dialect, InetSocketAddress from) {
        log.info(
                "adopts the dialect of %s: %s"
                        .formatted(LogMessages.text(from), LogMessages.name(dialect)));
        var meta = membership.self().meta();
        connections.abandonOpened();
        addressBook.use(dialect);
        membership = membership(dialect, meta);
        membership.start(ticker.nanos());
    }

    private Set<InetAddress> addresses() {
        return changes.members().stream()
                .flatMap(member -> addressBook.dialect().literal(member.address().host()).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    private void remember() {
        if (memberFile != null) {
            memberFile.save(
                    changes.others().stream()
                            .map(member -> LogMessages.text(member.address()))
                            .toList());
        }
    }
}
