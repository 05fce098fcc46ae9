package io.doudou.eureka;

import io.doudou.option.Settings;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;
import org.springframework.cloud.netflix.eureka.server.event.EurekaInstanceRenewedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.provisioning.UserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A real server of Eureka, which runs in this JVM and shows changes at once. */
final class EurekaHost implements AutoCloseable {

    /** With the fewest rounds, because the server checks the password of each request. */
    private static final PasswordEncoder PASSWORDS = new BCryptPasswordEncoder(4);

    private static final String SECRET = PASSWORDS.encode("secret");

    private final String scheme;
    private final int port = FreePort.find();
    private final Class<?> program;
    private final String[] more;
    private final AtomicInteger heartbeats = new AtomicInteger();
    private ConfigurableApplicationContext running;

    /** Spring Cloud's server, set up as in its manual. */
    @Configuration
    @EnableAutoConfiguration
    @EnableEurekaServer
    static class Server {}

    /** The same with Spring Security: {@code shop} may register, {@code guest} may not. */
    @EnableWebSecurity
    static class LockedServer extends Server {

        @Bean
        SecurityFilterChain logins(HttpSecurity http) {
            return http.csrf(csrf -> csrf.ignoringRequestMatchers("/eureka/**"))
                    .authorizeHttpRequests(requests -> requests.anyRequest().hasRole("NODE"))
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }

        /** Puts the security filter before Eureka's, as Spring Boot does. */
        @Bean
        DelegatingFilterProxyRegistrationBean first() {
            var filter = new DelegatingFilterProxyRegistrationBean("springSecurityFilterChain");
            filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
            return filter;
        }

        @Bean
        PasswordEncoder passwords() {
            return PASSWORDS;
        }

        @Bean
        UserDetailsManager users() {
            return new InMemoryUserDetailsManager(
                    node("shop"), User.withUsername("guest").password(SECRET).build());
        }
    }

    private static UserDetails node(String name) {
        return User.withUsername(name).password(SECRET).roles("NODE").build();
    }

    /** Lets a user register, until the server is closed. */
    void allow(String user) {
        running.getBean(UserDetailsManager.class).createUser(node(user));
    }

    /** Starts a server, and waits until it serves. */
    EurekaHost() {
        this("http", Server.class);
    }

    /** Starts one that demands a login, and TLS with a client certificate. */
    static EurekaHost locked(Certificate certificate, Certificate client) {
        return new EurekaHost(
                "https",
                LockedServer.class,
                "--server.ssl.client-auth=need",
                "--server.ssl.trust-certificate=" + client.certificate().toUri(),
                "--server.ssl.certificate=" + certificate.certificate().toUri(),
                "--server.ssl.certificate-private-key=" + certificate.key().toUri());
    }

    private EurekaHost(String scheme, Class<?> program, String... more) {
        this.scheme = scheme;
        this.program = program;
        this.more = more;
        begin();
    }

    /** Starts it again after {@link #close}; it has forgotten everything. */
    void begin() {
        var arguments =
                List.of(
                        "--server.address=127.0.0.1",
                        "--server.port=" + port,
                        "--eureka.client.register-with-eureka=false",
                        "--eureka.client.fetch-registry=false",
                        // Its only peer is itself; by default it would replicate to port 8761.
                        "--eureka.instance.hostname=127.0.0.1",
                        "--eureka.client.service-url.defaultZone=" + url() + "/",
                        "--eureka.server.enable-self-preservation=false",
                        "--eureka.server.eviction-interval-timer-in-ms=500",
                        "--eureka.server.use-read-only-response-cache=false",
                        // A response that was read during a change is cached for that long.
                        "--eureka.server.response-cache-auto-expiration-in-seconds=1",
                        "--spring.main.banner-mode=off",
                        "--logging.level.root=error");
        var all = Stream.concat(arguments.stream(), Stream.of(more)).toArray(String[]::new);
        running = SpringApplication.run(program, all);
        running.addApplicationListener(event -> {
            if (event instanceof EurekaInstanceRenewedEvent) {
                heartbeats.incrementAndGet();
            }
        });
    }

    /** How many heartbeats the server has counted. */
    int heartbeats() {
        return heartbeats.get();
    }

    String url() {
        return scheme + "://127.0.0.1:" + port + "/eureka";
    }

    Settings settings() {
        return Settings.none()
                .with(EurekaOptions.ADDRESS, url())
                .with(EurekaOptions.TIMEOUT, Duration.ofSeconds(30));
    }

    @Override
    public void close() {
        running.close();
    }
}
