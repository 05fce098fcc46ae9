package construction;

import static org.assertj.core.api.Assertions.assertThat;

import io.avaje.inject.BeanScope;
import io.doudou.app.Application;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

/** The service behaves the same however it is wired. */
class ConstructionTest {

    @Test
    void classesAreMadeByHand() {
        try (var app = ByHand.open(Application.onFreePort(Settings.none()))) {
            assertThat(greeting(app.start())).isEqualTo("Hello, Ada!");
        }
    }

    @Test
    void classesAreMadeByAvaje() {
        try (var beans = BeanScope.builder().build();
                var app = ByAvaje.open(Application.onFreePort(Settings.none()), beans)) {
            assertThat(greeting(app.start())).isEqualTo("Hello, Ada!");
        }
    }

    @Test
    void classesAreBeansOfSpring() {
        try (var context = SpringApplication.run(BySpring.class, "--gdd.port=0")) {
            assertThat(greeting(context.getBean(Application.class))).isEqualTo("Hello, Ada!");
        }
    }

    private static String greeting(Application app) {
        return GreetingServiceClient.of(app).getGreeting("Ada");
    }
}
