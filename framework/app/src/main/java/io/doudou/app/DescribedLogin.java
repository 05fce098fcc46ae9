package io.doudou.app;

import io.doudou.call.Caller;
import io.doudou.http.Authenticator;
import io.doudou.http.LoginScheme;
import io.doudou.http.Request;
import io.doudou.http.Response;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An authenticator with the scheme that is published for it. */
record DescribedLogin(LoginScheme published, Authenticator login) implements Authenticator {

    private static final LoginScheme UNDESCRIBED = new LoginScheme("login", "", Map.of());

    /** The schemes to publish for one or more authenticators; never empty. */
    static List<LoginScheme> schemes(List<Authenticator> logins) {
        var schemes = logins.stream().flatMap(each -> each.scheme().stream()).toList();
        return schemes.isEmpty() ? List.of(UNDESCRIBED) : schemes;
    }

    @Override
    public Optional<Caller> authenticate(Request request) throws Exception {
        return login.authenticate(request);
    }

    @Override
    public Optional<Response> invite(Request request) {
        return login.invite(request);
    }

    @Override
    public Optional<LoginScheme> scheme() {
        return Optional.of(published);
    }
}
