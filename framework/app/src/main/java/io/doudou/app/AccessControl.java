package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.figure.Metric;
import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Authenticator;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.dispatch.Admission;
import io.doudou.http.dispatch.ServiceCallers;
import io.doudou.option.Option;
import io.doudou.system.ServiceIdentities;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the logins, the default access rule and the rate limits of a program to its server. */
final class AccessControl implements Feature {

    private final List<Authenticator> authenticators = new ArrayList<>();
    private final List<Option<?>> options;
    private final CallCredentials credentials;
    private final Launch launch;
    private final LoginMark mark;

    private Optional<ServiceIdentities> identities = Optional.empty();
    private volatile Admission admission = Admission.open();

    /**
     * @param options those of the modules for which something is set
     */
    AccessControl(
            List<Option<?>> options, CallCredentials credentials, Launch launch, LoginMark mark) {
        this.options = options;
        this.credentials = credentials;
        this.launch = launch;
        this.mark = mark;
    }

    void add(Authenticator authenticator) {
        credentials.enableForwarding();
        authenticators.add(authenticator);
    }

    void use(ServiceIdentities own) {
        credentials.use(own);
        identities = Optional.of(own);
    }

    @Override
    public void configure(ServerPlan plan) {
        var settings = plan.settings();
        if (authenticators.isEmpty()) {
            refuseIncompleteLogin(plan);
        }
        if (!plan.services().isEmpty() || plan.forwarding().isPresent()) {
            credentials.expectCallers();
        }
        // A program that forwards may call any service, so no name in a list is suspicious.
        if (credentials.isEnabled() && plan.forwarding().isEmpty()) {
            credentials.checkLists(plan.services());
        }
        admission = Admission.of(authenticators, settings, plan.network().ticker());
        if (identities.isPresent()) {
            var names =
                    Stream.concat(
                            plan.services().stream(),
                            Announcement.named(plan.services(), settings).stream());
            admission =
                    admission.with(
                            new ServiceCallers(
                                    identities.get(),
                                    names.map(Routes::service)
                                            .collect(Collectors.toUnmodifiableSet())));
        }
        plan.admit(
                admission,
                authenticators.isEmpty() ? List.of() : DescribedLogin.schemes(authenticators));
        if (admission.isEnabled()) {
            var defaultAccess =
                    authenticators.isEmpty()
                            ? Access.ANYONE
                            : settings.get(AccessOptions.DEFAULT).access();
            plan.changeServices(routes -> routes.allowing(defaultAccess));
        }
    }

    private void refuseIncompleteLogin(ServerPlan plan) {
        LoginCheck.withoutLogin(plan.settings(), options, mark, plan.services());
        if (plan.forwarding().isPresent()) {
            LoginCheck.withoutLogin(
                    plan.settings(),
                    options,
                    mark,
                    () -> Optional.of("every public method without an access rule"));
        }
    }

    @Override
    public void report(ServerPlan plan) {
        if (authenticators.isEmpty() && identities.isEmpty()) {
            var routes = new ArrayList<Route>();
            for (var service : plan.services()) {
                routes.addAll(service.list());
            }
            routes.addAll(plan.managementRoutes());
            launch.warnOfMissingLogin(routes);
        }
    }

    @Override
    public List<Metric> currentMetrics() {
        return admission.metrics();
    }
}
