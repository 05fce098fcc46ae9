package beside;

import construction.GreetingService;
import construction.GreetingServiceClient;

import io.doudou.client.RemoteServices;
import io.doudou.http.Attempt;
import io.doudou.http.CallFilter;
import io.doudou.option.Settings;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** A Spring MVC program that calls a Doudou service, and has no Doudou server. */
@SpringBootApplication(proxyBeanMethods = false)
class SpringFront {

    // region: client
    @Bean
    RemoteServices services(Environment environment, CallFilter tracing) {
        var all = Binder.get(environment).bind("", Bindable.mapOf(String.class, String.class));
        return RemoteServices.with(Settings.ofProperties(all.get())).filter(tracing);
    }

    @Bean
    GreetingService greetings(RemoteServices services) {
        return GreetingServiceClient.of(services);
    }

    // endregion

    @Bean
    CallFilter passTraceOn(Tracer tracer, Propagator propagator) {
        return (attempt, next) -> {
            var context = tracer.currentTraceContext().context();
            if (context != null) {
                propagator.inject(context, attempt, Attempt::header);
            }
            next.run();
        };
    }

    @RestController
    record Front(GreetingService greetings) {

        @GetMapping(path = "/greeting", produces = "application/json")
        String greeting(@RequestParam("name") String name) {
            return '"' + greetings.getGreeting(name) + '"';
        }
    }
}
