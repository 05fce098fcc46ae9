package io.doudou.consul;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import java.net.http.HttpClient;

/**
 * The service {@code orders} as a user of Spring Cloud Consul writes it. It calls {@code usersvc}
 * by its name.
 */
@Configuration
@EnableAutoConfiguration
class SpringOrders {

    static void main(String[] arguments) {
        SpringApplication.run(SpringOrders.class, arguments);
    }

    @Bean
    RestClient http(SslBundles bundles, LoadBalancerClient balancer) {
        var trusting =
                HttpClient.newBuilder().sslContext(bundles.getBundle("shop").createSslContext());
        return RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory(trusting.build()))
                .requestInterceptor(new LoadBalancerInterceptor(balancer))
                .build();
    }

    @RestController
    static class Orders {

        private final RestClient http;
        private final DiscoveryClient discovery;

        Orders(RestClient http, DiscoveryClient discovery) {
            this.http = http;
            this.discovery = discovery;
        }

        @GetMapping("/relayed")
        String relayed() {
            return "Spring heard "
                    + http.get().uri("http://usersvc/hello").retrieve().body(String.class);
        }

        @GetMapping("/users")
        String users() {
            return discovery.getInstances("usersvc").stream()
                    .map(ServiceInstance::getUri)
                    .toList()
                    .toString();
        }
    }
}
