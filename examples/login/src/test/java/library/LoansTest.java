package library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.HttpOptions;
import io.doudou.option.Settings;
import io.doudou.security.LoginOptions;
import io.doudou.testkit.TokenIssuer;

import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

class LoansTest {

    @Test
    void onlyALibrarianTakesBooksBack() {
        var settings =
                Settings.none().with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);
        try (var app = Application.with(settings)) {
            app.serve(LoanServiceRoutes.of(new Loans())).start();
            var loans = LoanServiceClient.of(app);
            // region: callers
            var reader = Caller.named("ada");
            var librarian = Caller.named("grace").withRoles("librarian");

            reader.run(() -> loans.postLoan(7));

            assertThatThrownBy(() -> reader.run(() -> loans.deleteLoan(7)))
                    .isInstanceOfSatisfying(
                            Fault.class, fault -> assertThat(fault.status()).isEqualTo(403));
            librarian.run(() -> loans.deleteLoan(7));
            assertThat(loans.getBooks()).contains(7L);
            // endregion
        }
    }

    @Test
    void aBearerTokenIdentifiesTheBorrower() throws Exception {
        // region: issuer
        try (var issuer = TokenIssuer.start();
                var system = TestSystem.with(settings(issuer));
                var http = HttpClient.newHttpClient()) {
            system.start(app -> app.serve(LoanServiceRoutes.of(new Loans())));
            var borrow =
                    HttpRequest.newBuilder(URI.create(system.address() + "/loan"))
                            .header("Authorization", "Bearer " + issuer.token("ada", "library"))
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(HttpRequest.BodyPublishers.ofString("book=7"));

            var response = http.send(borrow.build(), BodyHandlers.ofString());

            assertThat(response.body()).isEqualTo("{\"book\":7,\"reader\":\"ada\"}");
        }
        // endregion
    }

    // region: settings
    private static Settings settings(TokenIssuer issuer) {
        return Settings.none()
                .with(LoginOptions.ISSUER, issuer.url())
                .with(LoginOptions.AUDIENCE, "library");
    }
    // endregion
}
