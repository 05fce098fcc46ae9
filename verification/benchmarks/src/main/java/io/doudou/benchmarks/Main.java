package io.doudou.benchmarks;

import io.doudou.app.Application;
import io.doudou.gateway.Gateway;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * The jar's entry point: runs a benchmark, or one of the processes that benchmarks start.
 *
 * <pre>{@code
 * bench http [--quick] [--only post,get,gateway,start] [--against CHECKOUT]
 * bench gateway [--quick] [--only requests,open]
 * bench shapes [--quick] [--only KIND]
 * bench fair [--quick]
 * bench carriers
 * bench frameworks [--quick] [--only start,requests]
 * bench cold [--quick] [--only single,secured,replace]
 * bench overload [--quick] [--only computed,pooled,forwarded,chain,spring]
 * bench console [--quick] [--only cpu,memory]
 * bench gossip [--quick] [--packets|--scale]
 * bench rpc [--quick] [--only front,caller,memory,kill,stream,selection,broker,network]
 * bench shop [--quick] [--only http,rabbitmq,earlier,spring,receivers]
 * bench systems [--quick] [--only PART]
 * bench kill [KILL|TERM|INT|rolling]
 * bench soak [MINUTES [CALLS_PER_SECOND]] [--only nodes,redis,nats,consul] [--untimed]
 * users --port 6060
 * }</pre>
 *
 * <p>With {@code --busy}, another process keeps all cores busy during the benchmark.
 */
final class Main {

    private Main() {}

    static void main(String[] args) throws IOException, InterruptedException {
        var rest = Arrays.copyOfRange(args, Math.min(1, args.length), args.length);
        switch (args.length == 0 ? "" : args[0]) {
            case "bench" -> bench(Arrays.asList(rest));
            case "users" -> users(rest);
            case "shapes" ->
                    Application.from(rest).serve(ShapesServiceRoutes.of(new ShapesServer())).run();
            case "gossip-scale" -> GossipScale.run();
            case "member" -> KilledMember.serve(rest);
            case "gateway" -> gateway(rest);
            case "front" -> front(rest);
            case "front-door" -> Gateway.on(Application.from(rest)).run();
            case "holder" -> OpenConnections.hold(port(rest));
            case "heavy" -> heavy(rest);
            case "limited" -> limited(rest);
            case "console-flood" -> ConsoleFlood.serve(rest);
            case "console-nodes" -> ConsolePageTime.serve(rest);
            case "busy" -> BusyCores.compute();
            case "feed" -> Application.from(rest).serve(FeedRoutes.of(new Ticks())).run();
            case "samples" -> samples(rest);
            case "lonely" -> RpcBench.runMulticast(Arrays.asList(rest));
            case "lonely-systems" -> SystemsBench.runMulticast(Arrays.asList(rest));
            case "zookeeper" -> ZooKeeperHost.run(rest[0], rest[1]);
            case "gossip-nodes" -> GossipNodes.run(rest);
            case "baseline" -> BaselineServer.run(port(rest));
            case "baseline-grpc" -> BaselineGrpc.run(port(rest));
            case "baseline-gateway" -> BaselineGateway.run(port(rest), upstreamPort());
            default -> exitWithUsage();
        }
    }

    private static void bench(List<String> arguments) throws IOException, InterruptedException {
        if (arguments.contains("--record")) {
            Results.requireIdleMachine();
        }
        if (arguments.contains("--busy")) {
            try (var _ = BusyCores.start()) {
                measure(arguments);
            }
        } else {
            measure(arguments);
        }
    }

    private static void measure(List<String> arguments) throws IOException, InterruptedException {
        var operands = operands(arguments);
        switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
            case "http" -> Bench.run(arguments);
            case "gateway" -> GatewayBench.run(arguments);
            case "shapes" -> ShapesBench.run(arguments);
            case "carriers" -> SchedulerWakeUp.run(arguments);
            case "fair" -> FairBench.run(arguments);
            case "frameworks" -> FrameworksBench.run(arguments);
            case "cold" -> ColdBench.run(arguments);
            case "overload" -> OverloadBench.run(arguments);
            case "console" -> ConsoleBench.run(arguments);
            case "gossip" -> GossipBench.run(arguments);
            case "rpc" -> RpcBench.run(arguments);
            case "shop" -> ShopBench.run(arguments);
            case "systems" -> SystemsBench.run(arguments);
            case "soak" -> soak(operands);
            case "kill" -> KillBench.run(operands.isEmpty() ? "KILL" : operands.getFirst());
            default -> exitWithUsage();
        }
    }

    /** The arguments after the benchmark's name, without the flags that all benchmarks share. */
    static List<String> operands(List<String> arguments) {
        var shared = List.of("--busy", "--record");
        return arguments.stream().skip(1).filter(each -> !shared.contains(each)).toList();
    }

    private static void soak(List<String> arguments) {
        var passed = Soak.run(SoakPlan.of(arguments));
        System.exit(passed ? 0 : 1);
    }

    private static void users(String[] args) {
        Application.from(args).serve(UserServiceRoutes.of(new Users())).run();
    }

    /** Also serves users, whose route shows that it is ready. */
    private static void samples(String[] args) {
        var users = UserServiceRoutes.of(new Users());
        Application.from(args).serve(users).serve(SamplesRoutes.of(all -> all)).run();
    }

    private static void gateway(String[] args) {
        var application = Application.from(args);
        var users = UserServiceClient.of(application.client("usersvc"));
        application.serve(GatewayServiceRoutes.of(users::getUser)).run();
    }

    /** Forwards every call to the user service, over the protocol that its address names. */
    private static void front(String[] args) {
        var application = Application.from(args);
        var users = UserServiceClient.of(application.client("usersvc"));
        application.serve(UserServiceRoutes.of(users)).run();
    }

    private static void heavy(String[] args) {
        var application = Application.from(args);
        application.serve(HeavyRoutes.of(application.client("heavysvc"))).run();
    }

    private static void limited(String[] args) {
        var application = Application.from(args);
        application.serve(LimitedRoutes.of(application.client("nextsvc"))).run();
    }

    private static int port(String[] args) {
        return Integer.parseInt(args[Arrays.asList(args).indexOf("--port") + 1]);
    }

    /** The baseline gateway reads its upstream from the same setting as a generated client. */
    private static int upstreamPort() {
        var address = System.getenv("USERSVC");
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private static void exitWithUsage() {
        System.err.println(
                "usage: bench"
                    + " http|gateway|shapes|fair|carriers|frameworks|cold|overload|console|gossip|rpc|shop|systems"
                    + " [--quick], bench gossip --packets, bench kill KILL|TERM|INT|rolling, bench"
                    + " soak, or a server: users, gateway, front, heavy, limited, feed, baseline,"
                    + " baseline-gateway, baseline-grpc, each with --port");
        System.exit(2);
    }
}
