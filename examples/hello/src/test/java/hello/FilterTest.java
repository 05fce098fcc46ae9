package hello;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.fault.Fault;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;

class FilterTest {

    // region: filter
    /** Rejects requests without a channel, and passes the channel to the handler. */
    static final class ChannelFilter implements Filter {

        @Override
        public Response filter(Request request, Handler next) throws Exception {
            var channel =
                    request.headers()
                            .first("X-Channel")
                            .orElseThrow(
                                    () -> new Fault(400, "channel.missing", "Send X-Channel."));
            var response =
                    CallScope.current().with("channel", channel).call(() -> next.handle(request));
            return response.with("X-Served-For", channel);
        }
    }

    // endregion

    @Test
    void aFilterRefusesRequestsAndChangesResponses() throws Exception {
        // region: channel
        HelloService hello =
                name -> {
                    var channel = CallScope.current().metadata().get("channel");
                    return new HelloService.Greeting("Hello, " + name + " of " + channel + "!");
                };
        // endregion
        try (var app = Application.onFreePort(Settings.none())) {
            // region: add
            app.filter(new ChannelFilter()).serve(HelloServiceRoutes.of(hello)).start();
            // endregion
            var request = HttpRequest.newBuilder(URI.create(app.address() + "/greeting?name=Ada"));
            try (var http = HttpClient.newHttpClient()) {
                assertThat(http.send(request.build(), BodyHandlers.ofString()).statusCode())
                        .isEqualTo(400);

                request.header("X-Channel", "Web");
                var served = http.send(request.build(), BodyHandlers.ofString());
                assertThat(served.body()).contains("Hello, Ada of Web!");
                assertThat(served.headers().firstValue("X-Served-For")).hasValue("Web");
            }
        }
    }

    @Test
    void aFilterMayBelongToOneServiceAndAnotherToItsCalls() {
        var calls = new ArrayList<String>();
        try (var app = Application.onFreePort(Settings.none())) {
            app.serve(HelloServiceRoutes.of(new Hello()).filtered(new ChannelFilter())).start();
            try (var caller =
                    Application.with(
                            Settings.load(
                                    new String[] {"--hellosvc", app.address()},
                                    Map.of(),
                                    Path.of("no-such-folder")))) {
                // region: call
                caller.callFilter((attempt, next) -> {
                    attempt.header("X-Channel", "Web");
                    next.run();
                    calls.add(attempt.method() + " " + attempt.status());
                });
                // endregion
                var hello = HelloServiceClient.of(caller);

                assertThat(hello.getGreeting("Ada").text()).isEqualTo("Hello, Ada!");
                assertThat(calls).hasSize(1);
            }
            assertThatThrownBy(() -> HelloServiceClient.of(app).getGreeting("Ada"))
                    .isEqualTo(new Fault(400, "channel.missing", "Send X-Channel."));
        }
    }
}
