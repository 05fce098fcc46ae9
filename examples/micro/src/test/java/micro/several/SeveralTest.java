package micro.several;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.http.ServiceClients;
import io.doudou.option.Settings;

import micro.greeter.Greeter.HelloRequest;
import micro.greeter.GreeterClient;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.Map;

class SeveralTest {

    @Test
    void bothServicesAnswerOnOnePort() {
        try (var app = Several.serve(application(Map.of("GDD_HOST", "127.0.0.1"))).start();
                var caller =
                        application(Map.of("GREETER", app.address(), "FAREWELL", app.address()))) {
            check(caller);
        }
    }

    @Test
    void noPortIsNeededInOneProcess() {
        try (var system = TestSystem.of(Several::serve)) {
            check(system);
        }
    }

    private static void check(ServiceClients caller) {
        var greeter = GreeterClient.of(caller);
        var farewell = FarewellClient.of(caller);
        assertThat(greeter.hello(new HelloRequest("John")).greeting()).isEqualTo("Hello John");
        assertThat(farewell.bye("John")).isEqualTo("Bye John");
    }

    private static Application application(Map<String, String> environment) {
        return Application.with(
                Settings.load(new String[] {"--port", "0"}, environment, Path.of("")));
    }
}
