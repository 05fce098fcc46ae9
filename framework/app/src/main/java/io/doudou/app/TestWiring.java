package io.doudou.app;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram.Trait;
import io.doudou.wiring.WiredLinks;
import io.doudou.wiring.Wiring;
import io.doudou.wiring.local.AdvancingClock;

import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Gives the applications of a test what their system has in production: its queues, identities and
 * login. Thread-safe.
 */
final class TestWiring implements Neighbourhood {

    // Names, because the options belong to doudou-security, which a program need not have.
    private static final String ISSUER = "GDD_LOGIN_ISSUER";

    private final List<Application> applications = new CopyOnWriteArrayList<>();
    private final AdvancingClock clock = new AdvancingClock();
    private final boolean isAsProduction;
    private final boolean needsLogin;
    private final ProgramsOnClassPath programs;
    private final Wiring wiring;

    TestWiring(Settings shared) {
        var loader =
                Objects.requireNonNullElse(
                        Thread.currentThread().getContextClassLoader(),
                        getClass().getClassLoader());
        this.isAsProduction = StricterRule.TESTS_AS_PRODUCTION.binds(shared);
        this.needsLogin = isAsProduction && loader.getResource(LoginMark.RESOURCE) != null;
        this.programs =
                StricterRule.SYSTEM_MODEL.binds(shared)
                        ? ProgramsOnClassPath.read(loader, Settings.none())
                        : new ProgramsOnClassPath(new SystemModel("test", List.of()), Map.of());
        this.wiring = new Wiring(programs.model(), new SystemKeys(Map.of()));
    }

    /** The settings of an application, with the derived ones that the test has not set. */
    Settings complete(Settings own) {
        var variables = new HashMap<>(wiring.ofAnyProgram());
        variables.putAll(wiring.ofService());
        if (needsLogin && own.text(ISSUER).isEmpty()) {
            variables.put(ISSUER, "http://localhost");
            variables.put("GDD_LOGIN_AUDIENCE", "test");
            variables.put("GDD_LOGIN_SIGNING_KEYS", SigningKey.TEXT);
        }
        return with(variables, own);
    }

    private static Settings with(Map<String, String> variables, Settings own) {
        var all = own;
        for (var variable : Wiring.joined(variables, own).entrySet()) {
            all = all.with(Option.text(variable.getKey(), ""), variable.getValue());
        }
        return all;
    }

    /**
     * Only the stack shows which program an application is, and only one with a client needs its
     * identity.
     */
    @Override
    public void noteClient(Application application) {
        if (!application.settings().has(SystemOptions.IDENTITY)) {
            programs.running()
                    .ifPresent(it ->
                            application.changeSettings(own -> with(wiring.identityOf(it), own)));
        }
    }

    @Override
    public Optional<WiredLinks> wiredLinks() {
        return programs.running().filter(it -> it.has(Trait.CHECKS_WIRING)).map(WiredLinks::of);
    }

    @Override
    public boolean hasService(String name) {
        return programs.model().programs().stream().anyMatch(it -> it.services().contains(name));
    }

    @Override
    public List<Application> applications() {
        return applications;
    }

    @Override
    public boolean isAsProduction() {
        return isAsProduction;
    }

    @Override
    public AdvancingClock clock() {
        return clock;
    }

    /** One for all tests of a JVM, because it takes long to create. */
    private static final class SigningKey {

        private static final int BITS = 2048;
        static final String TEXT = create();

        private static String create() {
            try {
                var generator = KeyPairGenerator.getInstance("RSA");
                generator.initialize(BITS);
                return Base64.getEncoder()
                        .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
            } catch (NoSuchAlgorithmException missing) {
                throw new IllegalStateException("this JDK has no RSA", missing);
            }
        }
    }
}
