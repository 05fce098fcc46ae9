package io.doudou.eureka;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * The service {@code orders} as a user of Spring Cloud writes it. It calls {@code usersvc} by its
 * name.
 */
@Configuration
@EnableAutoConfiguration
class SpringOrders {

    static void main(String[] arguments) {
        SpringApplication.run(SpringOrders.class, arguments);
    }

    @Bean
    RestClient http(LoadBalancerClient balancer) {
        return RestClient.builder()
                .requestInterceptor(new LoadBalancerInterceptor(balancer))
                .build();
    }

    @RestController
    static class Orders {

        private final RestClient http;

        Orders(RestClient http) {
            this.http = http;
        }

        @GetMapping("/hello")
        String hello() {
            return "hello from Spring";
        }

        @GetMapping("/relayed")
        String relayed() {
            return "Spring heard "
                    + http.get().uri("http://usersvc/hello").retrieve().body(String.class);
        }
    }
}
