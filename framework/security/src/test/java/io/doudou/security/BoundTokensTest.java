package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

class BoundTokensTest {

    @Test
    void theUncheckedBindingIsReportedOnce() throws Exception {
        try (var services = new Services();
                var warnings = new Warnings(TokenAuthenticator.class)) {
            var service = services.application(Map.of());
            service.serve(Who.routes()).start();

            for (var name : List.of("ada", "grace")) {
                Map<String, Object> claims =
                        Map.of("sub", name, "aud", "library", "cnf", Map.of("jkt", "key"));
                var token = services.issuer().token(claims, Duration.ofHours(1));
                var response = services.get(service, "/who", "Authorization", "Bearer " + token);
                assertThat(response.body()).contains(name);
            }

            assertThat(warnings.lines()).filteredOn(line -> line.contains("claim cnf")).hasSize(1);
        }
    }
}
