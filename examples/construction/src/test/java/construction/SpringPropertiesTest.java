package construction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.client.RemoteServices;
import io.doudou.http.ClientOptions;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** An application in Spring Boot has the settings of Spring's environment. */
class SpringPropertiesTest {

    @TempDir Path folder;

    @Test
    void filesAndVariablesCountInSpringsOrder() throws IOException {
        var yaml =
                """
                limit: 7
                stock: http://127.0.0.1:1
                gdd:
                  client-retries: 1
                  clientConnections: ${limit}
                  client.gzip: true
                  prot: 1
                """;
        var variables =
                Map.<String, Object>of(
                        "GDD_CLIENT_RETRIES",
                        "4",
                        "SCRIPT",
                        "${x:-1} ${y}",
                        "STOCK_LOGIN",
                        "bearer key");
        try (var log = new LogLines(Application.class);
                var context = run(yaml, variables)) {
            var app = context.getBean(Application.class);

            assertThat(app.settings().get(ClientOptions.RETRIES)).isEqualTo(4);
            assertThat(app.settings().get(ClientOptions.CONNECTIONS)).isEqualTo(7);
            assertThat(app.settings().get(ClientOptions.GZIP)).isTrue();
            assertThat(app.settings().text("STOCK")).contains("http://127.0.0.1:1");
            assertThat(app.settings().text("STOCK_LOGIN")).contains("bearer key");
            assertThat(log.with("GDD_PROT is not a setting")).hasSize(1);
            // The root path is in application.properties.
            try (var services = RemoteServices.at(app.address() + "/api")) {
                assertThat(GreetingServiceClient.of(services).getGreeting("Ada"))
                        .isEqualTo("Hello, Ada!");
            }
        }
    }

    @Test
    void aListOrAWrongValueStopsTheStart() {
        assertThatThrownBy(() -> run("gdd.cors.origins: [a, b]", Map.of()))
                .hasMessageContainingAll("gdd.cors.origins", "with commas");
        assertThatThrownBy(() -> run("gdd.client.retries: many", Map.of()))
                .hasMessageContainingAll("GDD_CLIENT_RETRIES", "the application's properties");
    }

    @Test
    void springNamesAnUnrelatedPropertyThatRefersToItself() {
        assertThatThrownBy(() -> run("", Map.of("SCRIPT", "${SCRIPT:-x}")))
                .hasMessageContaining("'script'");
    }

    private ConfigurableApplicationContext run(String yaml, Map<String, Object> variables)
            throws IOException {
        var file = Files.writeString(folder.resolve("application.yml"), yaml);
        var environment = new StandardEnvironment();
        var name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .replace(name, new SystemEnvironmentPropertySource(name, variables));
        return new SpringApplicationBuilder(BySpring.class)
                .environment(environment)
                .run("--gdd.port=0", "--spring.config.additional-location=" + file.toUri());
    }
}
