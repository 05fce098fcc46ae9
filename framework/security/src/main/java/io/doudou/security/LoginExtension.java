package io.doudou.security;

import io.doudou.api.Internal;
import io.doudou.app.Application;
import io.doudou.app.Extension;
import io.doudou.http.Authenticator;
import io.doudou.http.HttpOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.system.SystemOptions;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adds to each application the logins that its settings ask for. */
@Internal
public final class LoginExtension implements Extension {

    static final String PREFIX = "GDD_LOGIN_";

    private static final Logger LOG = System.getLogger(LoginExtension.class.getName());
    private static final Pattern LOCAL =
            Pattern.compile("http://(localhost|127\\.[\\d.]+|\\[::1])(:\\d+)?(/|$)");

    /** For the service loader. */
    public LoginExtension() {}

    @Override
    public String optionPrefix() {
        return PREFIX;
    }

    @Override
    public List<Option<?>> options() {
        return LoginOptions.ALL;
    }

    @Override
    public void extend(Application application) {
        var settings = application.settings();
        if (settings.hasNameStarting(PREFIX)
                || settings.has(HttpOptions.TLS_CLIENT_TRUST)
                || settings.hasNameEnding(ServiceLogins.SUFFIX)) {
            addLogins(application, settings);
        }
        if (settings.has(SystemOptions.IDENTITY) || settings.has(SystemOptions.CALLERS)) {
            application.use(new SignedIdentities(application::settings, Ticker.system()));
        }
    }

    private static void addLogins(Application application, Settings settings) {
        if (!settings.get(LoginOptions.SIGNING_KEYS).isEmpty()) {
            SigningKeys.check(settings);
        }
        var logins = new ArrayList<Authenticator>();
        var programToken = Optional.<ProgramToken>empty();
        if (!settings.get(LoginOptions.ISSUER).isEmpty()) {
            warnOfPlainText(LoginOptions.ISSUER, settings);
            OtherIssuers.of(settings)
                    .values()
                    .forEach(other -> warnOfPlainText(LoginOptions.OTHER_ISSUERS, other));
            var issuer = application.use(Issuer.of(settings, Ticker.system()));
            var tokens = TokenAuthenticator.of(settings, issuer, application::use, Ticker.system());
            logins.add(tokens);
            if (settings.get(LoginOptions.COOKIE)) {
                var cookies = new CookieAuthenticator(tokens, SameSite.of(settings));
                logins.add(cookies);
                // Only the issuer sets it, and a gateway with a filter would have to read bodies.
                if (!settings.get(LoginOptions.SIGNING_KEYS).isEmpty()) {
                    application.filter(cookies);
                }
            }
            if (settings.get(LoginOptions.BROWSER)) {
                logins.add(SessionAuthenticator.of(settings));
            }
            if (!settings.get(LoginOptions.CLIENT_ID).isEmpty()) {
                programToken = Optional.of(ProgramToken.of(settings, issuer, Ticker.system()));
            }
        }
        if (settings.get(LoginOptions.ISSUER).isEmpty()
                && !settings.get(LoginOptions.OTHER_ISSUERS).isEmpty()) {
            throw new IllegalArgumentException(
                    "%s needs a main issuer in %s"
                            .formatted(
                                    LoginOptions.OTHER_ISSUERS.key(), LoginOptions.ISSUER.key()));
        }
        var keys = Secrets.of(settings, LoginOptions.API_KEYS);
        if (!keys.isEmpty()) {
            logins.addAll(KeyAuthenticator.of(settings, keys));
        }
        var passwords = Secrets.of(settings, LoginOptions.PASSWORDS);
        if (!passwords.isEmpty()) {
            logins.add(
                    SameSite.guard(
                            settings, new PasswordAuthenticator(passwords, Ticker.system())));
        }
        if (!settings.get(HttpOptions.TLS_CLIENT_TRUST).isEmpty()) {
            logins.add(SameSite.guard(settings, CertificateAuthenticator.of(settings)));
        }
        IdleSettings.warnings(settings).forEach(each -> LOG.log(Level.WARNING, each));
        var all = settings.get(LoginOptions.SCHEME_ROLES) ? SchemeRoles.around(logins) : logins;
        all.forEach(application::authenticate);
        if (programToken.isPresent() || settings.hasNameEnding(ServiceLogins.SUFFIX)) {
            var serviceLogins = new ServiceLogins(settings, Ticker.system());
            application.programCredentials(new ProgramCalls(serviceLogins, programToken));
        }
    }

    /** The keys come from the issuer, too, so plain HTTP is safe only on this machine. */
    private static void warnOfPlainText(Option<String> source, Settings settings) {
        var issuer = settings.get(LoginOptions.ISSUER);
        var internal = settings.get(LoginOptions.INTERNAL_URL);
        var address = internal.isEmpty() ? issuer : internal;
        var isOnlyAName =
                LOCAL.matcher(settings.get(LoginOptions.KEY_SET)).lookingAt()
                        && settings.get(LoginOptions.CLIENT_ID).isEmpty();
        if (!isOnlyAName && address.startsWith("http://") && !LOCAL.matcher(address).lookingAt()) {
            LOG.log(
                    Level.WARNING,
                    "{0} is {1}: over http, an attacker on the network can replace the signing"
                            + " keys; use https",
                    (internal.isEmpty() ? source : LoginOptions.INTERNAL_URL).key(),
                    address);
        }
    }
}
