package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.http.Call;
import io.doudou.http.Expected;
import io.doudou.http.Passing;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A basket calls a catalog, and does not catch its faults. */
class UpstreamRefusalsTest {

    private static final Fault INVALID = Fault.invalid(List.of(new Problem("id", "is required")));
    private static final Fault UNKNOWN = new Fault(404, "product.unknown", "No such product.");
    private static final Fault REFUSED =
            new Fault(
                    502,
                    "upstream.refused",
                    "The service catalog refused a request of this service.");

    private static final Routes CATALOG =
            Routes.of("catalog", UpstreamRefusalsTest.class)
                    .route(throwing("Invalid", () -> INVALID))
                    .route(throwing("Unknown", () -> UNKNOWN));

    @AutoClose
    private final Application catalog = Local.application(Map.of()).serve(CATALOG).start();

    @ParameterizedTest
    @ValueSource(strings = {"", "http", "mucp"})
    void onlyAComplaintAboutOurRequestBecomesA502(String scheme) {
        var address = scheme.isEmpty() ? "" : catalog.address().replace("http", scheme);
        try (var app = basket(Map.of("GDD_DEFAULTS", "0.4.0", "CATALOG", address))) {
            assertThat(faultOf(app, "basket", "ViaInvalid")).isEqualTo(REFUSED);
            // In go-micro's protocol, an unknown method is a 500 without a code.
            assertThat(faultOf(app, "basket", "ViaMissing").status())
                    .isEqualTo(scheme.equals("mucp") ? 500 : 502);
            assertThat(faultOf(app, "basket", "ViaUnknown")).isEqualTo(UNKNOWN);
            assertThat(faultOf(app, "catalog", "Invalid")).isEqualTo(INVALID);
        }
    }

    @Test
    void earlierDefaultsPassItOn() {
        try (var app = basket(Map.of("GDD_DEFAULTS", "0.3.0"))) {
            assertThat(faultOf(app, "basket", "ViaInvalid")).isEqualTo(INVALID);
        }
    }

    @Test
    void aThirdPartysRefusalIsA502WithItsTextOnlyInTheLog() {
        try (var log = new LogLines("io.doudou.http.dispatch");
                var app = ofThirdParty(Map.of())) {
            assertThat(faultOf(app, "basket", "ViaRemote")).isEqualTo(REFUSED);
            assertThat(log.with("to /ViaRemote failed"))
                    .anyMatch(it -> it.contains(UNKNOWN.detail()));
            assertThat(remoteFault(app)).isEqualTo(UNKNOWN);
            assertThat(faultOf(app, "basket", "ViaCopy")).isEqualTo(UNKNOWN.withStatus(410));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GDD_DEFAULTS, 0.5.0",
        "GDD_CLIENT_METADATA_FORWARD, catalog",
        "GDD_LOGIN_FORWARD, catalog"
    })
    void earlierDefaultsAndAListedServicePassItOn(String setting, String value) {
        try (var app = ofThirdParty(Map.of(setting, value))) {
            assertThat(faultOf(app, "basket", "ViaRemote")).isEqualTo(UNKNOWN);
        }
    }

    private Application ofThirdParty(Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.put("CATALOG", catalog.address());
        var app = Local.application(settings);
        return app.serve(
                        Routes.of("basket", UpstreamRefusalsTest.class)
                                .route(throwing("ViaRemote", () -> remoteFault(app)))
                                .route(throwing("ViaCopy", () -> remoteFault(app).withStatus(410))))
                .start();
    }

    private static Fault remoteFault(Application app) {
        var call = Call.of("Unknown", "GET", "/Unknown").remote(Expected.ANY);
        return catchThrowableOfType(Fault.class, () -> app.client("catalog").none(call));
    }

    private static Application basket(Map<String, String> settings) {
        var app = Local.application(settings);
        var basket = Routes.of("basket", UpstreamRefusalsTest.class);
        for (var name : List.of("Invalid", "Missing", "Unknown")) {
            basket = basket.route(throwing("Via" + name, () -> faultOf(app, "catalog", name)));
        }
        return app.serve(basket).serve(CATALOG).start();
    }

    private static Route throwing(String name, Supplier<Fault> fault) {
        return Route.of(
                        name,
                        "GET",
                        "/" + name,
                        _ -> {
                            throw fault.get();
                        })
                .procedure("Shop." + name, Passing.NAMED);
    }

    private static Fault faultOf(Application app, String service, String name) {
        var call = Call.of(name, "GET", "/" + name).procedure("Shop." + name, Passing.NAMED);
        return catchThrowableOfType(Fault.class, () -> app.client(service).none(call));
    }
}
