package construction;

import io.doudou.app.Application;
import io.doudou.option.Settings;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

// region: spring
/** The application, wired by Spring Boot, which also starts and stops the server. */
@SpringBootApplication(proxyBeanMethods = false)
class BySpring {

    public static void main(String[] args) {
        SpringApplication.run(BySpring.class, args);
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    Application doudou(GreetingService greetings, Environment environment) {
        var all = Binder.get(environment).bind("", Bindable.mapOf(String.class, String.class));
        var settings = Settings.ofProperties(all.get());
        return Application.with(settings).serve(GreetingServiceRoutes.of(greetings));
    }
}
// endregion
