package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.stream.Collectors.joining;

import com.nimbusds.jwt.SignedJWT;

import io.doudou.app.Application;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.ServiceClient;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.selector.Selection;
import io.doudou.testkit.Certificate;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Whose credential an outgoing call carries, for every way into a service, every kind of caller and
 * every kind of target. The target reports the headers that it has received.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RightsTest {

    /** How the code that calls the target is reached. The last four follow a call over HTTP. */
    enum Way {
        HTTP,
        GRPC,
        GO_MICRO,
        WEBSOCKET,
        IN_PROCESS,
        THREAD_OF_HANDLER,
        AS_PROGRAM,
        JOB,
        EVENT
    }

    enum Kind {
        ANONYMOUS,
        TOKEN,
        EXPIRED_TOKEN,
        OPAQUE_TOKEN,
        SESSION,
        SESSION_WITHOUT_TOKEN,
        KEY,
        PASSWORD
    }

    enum Target {
        /** Found in the registry. */
        REGISTRY,
        /** Has a configured address, and is listed in {@code GDD_LOGIN_FORWARD}. */
        CONFIGURED,
        /** Has a configured address only. */
        FOREIGN
    }

    private static final String NOBODY = "nobody";
    private static final String USER = "ada";
    private static final String PROGRAM = "program";

    private final Services services = new Services();
    private final Map<Target, Front> fronts = new EnumMap<>(Target.class);
    private final Application echo = services.plain(Map.of());

    /** Both call a target over mutual TLS, which names its caller. */
    private Front certified;

    private Front certifiedWithoutLogin;

    /** The rule that the table checks. */
    private static String expected(Way way, Kind kind, Target target) {
        if (target == Target.FOREIGN) {
            return NOBODY;
        }
        return switch (way) {
            case AS_PROGRAM, JOB, EVENT -> PROGRAM;
            case THREAD_OF_HANDLER -> NOBODY;
            case HTTP, GRPC, GO_MICRO, WEBSOCKET, IN_PROCESS ->
                    kind == Kind.TOKEN || kind == Kind.SESSION ? USER : NOBODY;
        };
    }

    static List<Arguments> table() {
        var rows = new ArrayList<Arguments>();
        for (var way : Way.values()) {
            for (var kind : Kind.values()) {
                for (var target : Target.values()) {
                    rows.add(Arguments.of(way, kind, target));
                }
            }
        }
        return rows;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        echo.serve(Relay.target(RightsTest::received)).start();
        services.issuer().logsIn(USER, "librarian");
        for (var target : Target.values()) {
            fronts.put(target, new Front(target, logins(Map.of())));
        }
        var tls = startWithMutualTls(folder);
        certified = new Front(Target.CONFIGURED, logins(tls));
        certifiedWithoutLogin = new Front(Target.FOREIGN, tls);
    }

    /** Starts a target that accepts tokens and certificates; returns the settings of a client. */
    private Map<String, String> startWithMutualTls(Path folder) throws Exception {
        var server = Certificate.make(folder, "ip:127.0.0.1");
        var client = Certificate.client(folder, PROGRAM);
        var target =
                services.application(
                        Map.of(
                                "GDD_LOGIN_AUDIENCE", "library," + PROGRAM,
                                "GDD_HTTP_TLS_CERTIFICATE", server.certificate().toString(),
                                "GDD_HTTP_TLS_KEY", server.key().toString(),
                                "GDD_HTTP_TLS_CLIENT_TRUST", client.certificate().toString()));
        Relay.Work name = (_, _) -> Caller.current().isKnown() ? Caller.current().name() : NOBODY;
        return Map.of(
                "TARGET", target.serve(Relay.target(name)).start().address(),
                "GDD_CLIENT_TRUST", server.certificate().toString(),
                "GDD_CLIENT_TLS_CERTIFICATE", client.certificate().toString(),
                "GDD_CLIENT_TLS_KEY", client.key().toString());
    }

    @AfterAll
    void stop() {
        services.close();
    }

    @ParameterizedTest
    @MethodSource("table")
    void aCallCarriesTheRightsOfItsCallerAndNoOtherCredential(Way way, Kind kind, Target target)
            throws Exception {
        var received = requireNonNull(fronts.get(target)).call(way, kind);

        assertThat(subject(received)).isEqualTo(expected(way, kind, target));
        assertThat(received.lines().skip(1).collect(joining("\n")))
                .doesNotContainIgnoringCase("secret", "eyJ", "authorization", "cookie");
        if (way != Way.JOB && way != Way.THREAD_OF_HANDLER) {
            assertThat(received).as("other metadata travels on").contains("tenant=city");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCertificateAddsNoRightsToThoseOfTheCaller(Way way) throws Exception {
        for (var kind : Kind.values()) {
            assertThat(certified.call(way, kind))
                    .as(kind.name())
                    .isEqualTo(expected(way, kind, Target.CONFIGURED));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aServiceWithoutALoginLendsItsCertificateToNoCaller(Way way) throws Exception {
        assertThat(certifiedWithoutLogin.call(way, Kind.TOKEN))
                .isEqualTo(expected(way, Kind.ANONYMOUS, Target.CONFIGURED));
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP", "GRPC", "GO_MICRO", "WEBSOCKET", "EVENT"})
    void aServiceWithoutALoginPassesNoCredentialOn(Way way) throws Exception {
        var received = new Front(Target.FOREIGN, Map.of()).call(way, Kind.TOKEN);

        assertThat(received)
                .contains("tenant=city")
                .doesNotContainIgnoringCase("secret", "eyJ", "authorization", "cookie");
    }

    @Test
    void theThreadThatCreatedTheApplicationCallsAsTheProgram() throws Exception {
        var front = new Front(Target.CONFIGURED, logins(Map.of()));
        var withTenant = CallScope.current().with("tenant", "city");

        assertThat(subject(front.callTarget())).isEqualTo(PROGRAM);
        assertThat(subject(withTenant.call(front::callTarget))).isEqualTo(PROGRAM);
        assertThat(subject(Caller.UNKNOWN.call(front::callTarget))).isEqualTo(NOBODY);
        assertThat(subject(Caller.named(USER).call(front::callTarget))).isEqualTo(NOBODY);
        assertThat(subject(front.call(Way.IN_PROCESS, Kind.ANONYMOUS))).isEqualTo(NOBODY);
    }

    @Test
    void theLoginOfAServiceDoesNotStandInForAMissingToken() throws Exception {
        var login = Map.of("TARGET_LOGIN", "bearer own header X-Own own");
        var front = new Front(Target.CONFIGURED, logins(login));

        assertThat(front.call(Way.HTTP, Kind.SESSION_WITHOUT_TOKEN)).doesNotContain("own");
        assertThat(front.call(Way.HTTP, Kind.ANONYMOUS)).doesNotContain("own");
        assertThat(subject(front.call(Way.HTTP, Kind.TOKEN))).isEqualTo(USER);
        assertThat(front.call(Way.JOB, Kind.ANONYMOUS)).startsWith("Bearer own\n");
    }

    @Test
    void aForeignServiceGetsItsLoginWithEveryCall() throws Exception {
        var front = new Front(Target.FOREIGN, logins(Map.of("TARGET_LOGIN", "bearer own")));

        for (var kind : Kind.values()) {
            assertThat(front.call(Way.HTTP, kind)).startsWith("Bearer own\n");
        }
    }

    @Test
    void aSettingLendsTheTokenOfTheProgramToCallersWithoutOne() throws Exception {
        var lending = new Front(Target.CONFIGURED, fallback("other, target"));
        var other = new Front(Target.CONFIGURED, fallback("other"));
        var foreign = new Front(Target.FOREIGN, fallback("*"));

        assertThat(subject(lending.call(Way.HTTP, Kind.ANONYMOUS))).isEqualTo(PROGRAM);
        assertThat(subject(lending.call(Way.THREAD_OF_HANDLER, Kind.KEY))).isEqualTo(PROGRAM);
        assertThat(subject(lending.call(Way.HTTP, Kind.TOKEN))).isEqualTo(USER);
        assertThat(subject(other.call(Way.HTTP, Kind.ANONYMOUS))).isEqualTo(NOBODY);
        assertThat(subject(foreign.call(Way.HTTP, Kind.ANONYMOUS))).isEqualTo(NOBODY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TARGET", "other target", "other,*"})
    void theListsNameServicesAsTheirAddressSettingsDo(String list) throws Exception {
        var forward = Map.of("GDD_LOGIN_FORWARD", list, "TARGET_LOGIN", "bearer own");
        var front = new Front(Target.FOREIGN, logins(forward));
        var lending = new Front(Target.CONFIGURED, fallback(list));

        assertThat(subject(front.call(Way.HTTP, Kind.ANONYMOUS))).isEqualTo(NOBODY);
        assertThat(subject(front.call(Way.HTTP, Kind.TOKEN))).isEqualTo(USER);
        assertThat(subject(lending.call(Way.HTTP, Kind.ANONYMOUS))).isEqualTo(PROGRAM);
    }

    @Test
    void anEntryThatNamesNoServiceIsReported() {
        var lists =
                Map.of(
                        "GDD_LOGIN_FORWARD", "bak,my-api,greeter,found",
                        "GDD_LOGIN_PROGRAM_FALLBACK", "archiv",
                        "MY_API", echo.address());
        var app = services.application(lists).serve(Greeter.routes());
        var _ = app.client("found");

        try (var log = new Warnings(Application.class)) {
            app.start();

            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith("GDD_LOGIN_"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("FORWARD lists bak,"),
                            line -> assertThat(line).contains("FALLBACK lists archiv,"));
        }
    }

    @Test
    void anUnlistedServiceOfTheRegistryGetsItsLoginOnlyFromTheProgram() throws Exception {
        var settings = Map.of("GDD_LOGIN_FORWARD", "third", "TARGET_LOGIN", "bearer own");
        var front = new Front(Target.REGISTRY, logins(settings));

        assertThat(subject(front.call(Way.HTTP, Kind.ANONYMOUS))).isEqualTo(NOBODY);
        assertThat(subject(front.call(Way.HTTP, Kind.TOKEN))).isEqualTo(NOBODY);
        assertThat(subject(front.call(Way.JOB, Kind.ANONYMOUS))).isEqualTo("Bearer own");
    }

    @Test
    void aKeyOfTheProgramAccompaniesATokenOnlyOnRequest() throws Exception {
        var settings = logins(Map.of("TARGET_LOGIN", "header X-Own own header authorization key"));
        var plain = new Front(Target.CONFIGURED, settings).call(Way.HTTP, Kind.TOKEN);
        settings.put("GDD_LOGIN_PROGRAM_FALLBACK", "target");
        var gateway = new Front(Target.CONFIGURED, settings).call(Way.HTTP, Kind.TOKEN);

        assertThat(plain).doesNotContain(": own");
        assertThat(subject(plain)).isEqualTo(USER);
        assertThat(gateway).contains(": own");
        assertThat(subject(gateway)).isEqualTo(USER);
    }

    @Test
    void theProgramLogsInToItsOwnProcessWhateverIsForwarded() {
        var settings = Map.of("GDD_LOGIN_CLIENT_ID", "librarian", "GDD_LOGIN_FORWARD", "none");
        var app = services.plain(logins(settings)).serve(Greeter.routes()).start();

        assertThat(Caller.PROGRAM.<String, RuntimeException>call(() -> greet(app)))
                .isEqualTo("librarian");
        assertThatThrownBy(() -> Caller.UNKNOWN.run(() -> greet(app))).isInstanceOf(Fault.class);
    }

    @Test
    void theFallbackAppliesWithinTheProcess() {
        var settings = fallback("greeter");
        settings.put("GDD_LOGIN_CLIENT_ID", "librarian");
        var app = services.plain(settings).serve(Greeter.routes()).start();
        var reader = Caller.named(USER).withAuthorization("Bearer of-ada");

        Caller.UNKNOWN.run(() -> assertThat(greet(app)).isEqualTo("librarian"));
        assertThatThrownBy(() -> reader.run(() -> greet(app)))
                .isInstanceOfSatisfying(Fault.class, it -> assertThat(it.status()).isEqualTo(403));
    }

    @Test
    void anExpiredCallerIsAnonymousOrRefusedWithinTheProcess() {
        var app = services.application(Map.of()).serve(Greeter.routes());
        app.serve(Relay.routes("relay", (_, _) -> Caller.current().toString())).start();
        var late = Caller.named(USER).withRoles("librarian").withExpiry(Instant.EPOCH);

        assertThatThrownBy(() -> late.run(() -> greet(app)))
                .isInstanceOfSatisfying(
                        Fault.class, it -> assertThat(it.code()).isEqualTo("token.expired"));
        late.run(() ->
                assertThat(Relay.ask(app.client("relay"), "who", Map.of()))
                        .isEqualTo("unknown caller"));
    }

    private static String greet(Application app) {
        return Greeter.greet(app.client("greeter"), 1);
    }

    private Map<String, String> fallback(String targets) {
        return logins(Map.of("GDD_LOGIN_PROGRAM_FALLBACK", targets));
    }

    @Test
    void aJobIsTheProgramForAServiceOfItsOwnProcess() throws Exception {
        var app = services.plain(logins(Map.of("GDD_LOGIN_CLIENT_ID", "librarian")));
        var greeter = app.client("greeter");
        var run = new FutureTask<>(() -> Greeter.greet(greeter, 1));
        app.job(Job.of("night", Schedule.every(Duration.ofMillis(10)), run::run));

        app.serve(Greeter.routes()).start();

        assertThat(run.get(1, MINUTES)).isEqualTo("librarian");
    }

    @Test
    void aPublicMethodOfTheSameProcessNeedsNoIssuer() {
        try (var own = new Services()) {
            var app = own.application(Map.of("GDD_LOGIN_CLIENT_ID", PROGRAM));
            app.serve(Relay.routes("relay", (_, _) -> Caller.current().toString())).start();
            own.issuer().goAway();

            assertThat(Relay.ask(app.client("relay"), "who", Map.of())).isEqualTo("this program");
        }
    }

    private Map<String, String> logins(Map<String, String> more) {
        var all = new HashMap<String, String>();
        all.put("GDD_LOGIN_ISSUER", services.issuer().url());
        // The test issuer addresses the tokens of a browser login to the client.
        all.put("GDD_LOGIN_AUDIENCE", "library," + PROGRAM);
        all.put("GDD_LOGIN_BROWSER", "true");
        all.put("GDD_LOGIN_CLIENT_ID", PROGRAM);
        all.put("GDD_LOGIN_CLIENT_SECRET", "the secret of the program");
        all.put("GDD_LOGIN_CLIENT_FIELDS", "audience=library");
        all.put("GDD_LOGIN_API_KEYS", "shop:secret-key");
        all.put("GDD_LOGIN_API_KEY_IN", "header X-Shop");
        all.put("GDD_LOGIN_PASSWORDS", "ada:secret-password");
        all.putAll(more);
        return all;
    }

    /** The value of {@code Authorization} in the first line, then all other headers. */
    private static String received(String text, Request request) {
        var headers = FieldList.of(request.headers()).copy();
        var lines = new StringBuilder(headers.first("Authorization").orElse(NOBODY));
        headers.remove("Authorization");
        for (int i = 0; i < headers.count(); i++) {
            lines.append('\n').append(headers.name(i)).append(": ").append(headers.value(i));
        }
        return lines.toString();
    }

    private static String subject(String received) throws ParseException {
        var credential = received.lines().findFirst().orElseThrow();
        return credential.startsWith("Bearer eyJ")
                ? SignedJWT.parse(credential.substring("Bearer ".length()))
                        .getJWTClaimsSet()
                        .getSubject()
                : credential;
    }

    /** The service under test, which calls its target whenever it is called. */
    private final class Front {

        private final Application app;
        private final Application outside;
        private final ServiceClient next;
        private final BlockingQueue<String> forJob = new LinkedBlockingQueue<>();
        private final BlockingQueue<String> results = new LinkedBlockingQueue<>();

        Front(Target target, Map<String, String> logins) {
            var settings = new HashMap<>(logins);
            if (target != Target.REGISTRY) {
                settings.putIfAbsent("TARGET", echo.address());
            }
            if (target == Target.CONFIGURED) {
                settings.put("GDD_LOGIN_FORWARD", "target");
            }
            app = services.plain(settings);
            // With a selection, calls go through the registry even to a service of this process.
            next = app.client("target", Selection.ANY);
            if (logins.containsKey("GDD_LOGIN_ISSUER")) {
                app.authenticate(Front::sessionWithoutToken).serve(Greeter.routes());
            }
            app.serve(Relay.routes("front", this::handle));
            if (target == Target.REGISTRY) {
                app.serve(Relay.target(RightsTest::received));
            }
            app.job(Job.of("calls", Schedule.every(Duration.ofMillis(20)), this::runJob));
            app.subscribe(Listeners.none().on("calls", _ -> results.add(callTarget()))).start();
            outside = services.plain(addresses(app.address()));
        }

        private static Map<String, String> addresses(String http) {
            return Map.of(
                    "VIAHTTP", http,
                    "VIAGRPC", http.replaceFirst("http", "grpc"),
                    "VIAMICRO", http.replaceFirst("http", "mucp"),
                    "VIASOCKET", http.replaceFirst("http", "ws"));
        }

        private static Optional<Caller> sessionWithoutToken(Request request) {
            return request.headers()
                    .first("Cookie")
                    .filter("visit=secret"::equals)
                    .map(_ -> Caller.named(USER));
        }

        private void runJob() {
            if (forJob.poll() != null) {
                results.add(callTarget());
            }
        }

        String callTarget() {
            return Relay.askTarget(next);
        }

        private String handle(String way, Request request) throws Exception {
            switch (Way.valueOf(way)) {
                case THREAD_OF_HANDLER -> Thread.ofVirtual().start(() -> results.add(callTarget()));
                case AS_PROGRAM -> Caller.PROGRAM.run(() -> results.add(callTarget()));
                case JOB -> forJob.add(way);
                case EVENT -> app.broker().publish("calls", Message.of(way));
                case HTTP, GRPC, GO_MICRO, WEBSOCKET, IN_PROCESS -> results.add(callTarget());
            }
            return String.valueOf(results.poll(1, MINUTES));
        }

        /** Returns the headers that the target has received. */
        String call(Way way, Kind kind) throws Exception {
            var headers = new HashMap<>(credentials(kind));
            headers.put("X-Forwarded-Access-Token", "secret");
            headers.put("baggage", "tenant=city,authorization=secret,api_key=secret");
            var text = way.name();
            return switch (way) {
                case GRPC -> Relay.ask(outside.client("viagrpc"), text, headers);
                case GO_MICRO -> Relay.ask(outside.client("viamicro"), text, headers);
                case WEBSOCKET -> Relay.watch(outside.client("viasocket"), text, headers);
                case IN_PROCESS ->
                        Caller.UNKNOWN.call(() -> Relay.ask(app.client("front"), text, headers));
                case HTTP, THREAD_OF_HANDLER, AS_PROGRAM, JOB, EVENT ->
                        Relay.ask(outside.client("viahttp"), text, headers);
            };
        }

        private Map<String, String> credentials(Kind kind) throws Exception {
            var issuer = services.issuer();
            return switch (kind) {
                case ANONYMOUS -> Map.of();
                case TOKEN -> bearer(issuer.token(USER, "library"));
                case EXPIRED_TOKEN ->
                        bearer(
                                issuer.token(
                                        Map.of("sub", USER, "aud", "library"),
                                        Duration.ofHours(-1)));
                case OPAQUE_TOKEN -> bearer("opaque-secret");
                case SESSION -> Map.of("Cookie", session());
                case SESSION_WITHOUT_TOKEN -> Map.of("Cookie", "visit=secret");
                case KEY -> Map.of("X-Shop", "secret-key");
                case PASSWORD -> Map.of("Authorization", Services.basic("ada:secret-password"));
            };
        }

        private static Map<String, String> bearer(String token) {
            return Map.of("Authorization", "Bearer " + token);
        }

        /** Logs in as a browser does, and returns its cookies. */
        private String session() throws Exception {
            var jar = new CookieManager();
            var builder = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL);
            try (var browser = builder.cookieHandler(jar).build()) {
                var page = HttpRequest.newBuilder(URI.create(app.address() + "/greet?times=1"));
                page.header("Accept", "text/html,*/*");
                assertThat(browser.send(page.build(), BodyHandlers.ofString(UTF_8)).body())
                        .contains(USER);
            }
            return jar.getCookieStore().getCookies().stream()
                    .map(cookie -> cookie.getName() + "=" + cookie.getValue())
                    .collect(joining("; "));
        }
    }
}
