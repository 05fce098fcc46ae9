package shop;

import org.springframework.amqp.core.Queue;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;

import java.math.BigDecimal;

/** Starts the service that the active profile names. */
@SpringBootApplication
public class Shop {

    record Product(long id, String name, BigDecimal price) {}

    record OrderPlaced(long id, String customer, BigDecimal total) {}

    record Payment(long orderId, BigDecimal amount, boolean approved) {}

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }

    @Bean
    SecurityFilterChain security(HttpSecurity http) {
        return http.csrf(it -> it.disable())
                .sessionManagement(it -> it.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .authorizeHttpRequests(it ->
                        it.requestMatchers("/products/**").permitAll().anyRequest().authenticated())
                .oauth2ResourceServer(it -> it.jwt(Customizer.withDefaults()))
                .build();
    }

    @Bean
    Queue placed() {
        return new Queue("placed");
    }

    @Bean
    Queue decided() {
        return new Queue("decided");
    }
}
