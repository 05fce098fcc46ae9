package library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.option.Settings;
import io.doudou.security.LoginOptions;

import library.AccountService.Credentials;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.concurrent.TimeUnit;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
class AccountsTest {

    @Test
    void aReaderRegistersLogsInAndBorrowsABook() throws Exception {
        // region: key
        var key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate().getEncoded();
        var settings =
                Settings.none()
                        .with(LoginOptions.ISSUER, "http://localhost")
                        .with(LoginOptions.AUDIENCE, "library")
                        .with(LoginOptions.SIGNING_KEYS, Base64.getEncoder().encodeToString(key));
        // endregion
        try (var app = Application.onFreePort(settings);
                var http = HttpClient.newHttpClient()) {
            app.serve(AccountServiceRoutes.of(new Accounts(app)))
                    .serve(LoanServiceRoutes.of(new Loans()))
                    .start();
            var accounts = AccountServiceClient.of(app);

            accounts.postAccount(new Credentials("ada", "analytical engine"));
            var token = accounts.postLogin(new Credentials("ada", "analytical engine"));
            var borrow =
                    HttpRequest.newBuilder(URI.create(app.address() + "/loan"))
                            .header("Authorization", "Bearer " + token)
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(HttpRequest.BodyPublishers.ofString("book=7"));

            assertThat(http.send(borrow.build(), BodyHandlers.ofString()).body())
                    .isEqualTo("{\"book\":7,\"reader\":\"ada\"}");
            assertThatThrownBy(() -> accounts.postLogin(new Credentials("ada", "guess")))
                    .hasMessageContaining("login.wrong");
            assertThatThrownBy(() -> accounts.postAccount(new Credentials(" ", "no name")))
                    .hasMessageContainingAll("name", "blank");
        }
    }
}
