package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.FieldList;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** Versions at the same path must be compatible, because one is selected only in the handler. */
class VersionsTest {

    private static final Route BOOKS = Route.of("Books", "GET", "/books", in -> Response.of(200));

    private static Routes version(String version, Route... routes) {
        var all = Routes.of("books", VersionsTest.class).version("Api-Version", version);
        for (var route : routes) {
            all = all.route(route);
        }
        return all;
    }

    @Test
    void routesWithoutAnotherVersionStayAsTheyAre() {
        var alone = Route.of("Shelves", "GET", "/shelves", in -> Response.of(200));
        var merged = merged(List.of(version("1", BOOKS, alone), version("2", BOOKS)));
        assertThat(merged).hasSize(2).contains(alone).doesNotContain(BOOKS);
    }

    @Test
    void aVersionBesideAnInterfaceWithoutOneIsRefusedWithAdvice() {
        var old = Routes.of("books", VersionsTest.class).route(BOOKS);
        try (var app = Local.application(Map.of())) {
            assertThatThrownBy(() -> app.serve(old).serve(version("2", BOOKS)).start())
                    .hasMessageContainingAll("GET /books", "its own @Version, the old one too");
        }
    }

    @Test
    void theStatusForInvalidRequestsIsKept() {
        var strict = BOOKS.refusing(422);
        var merged = merged(List.of(version("1", strict), version("2", strict)));
        assertThat(merged).extracting(Route::invalidStatus).containsExactly(422);
    }

    @Test
    void eachVersionHasItsOwnStatusForInvalidRequests() {
        var invalid =
                BOOKS.with(_ -> {
                    throw new Fault(400, "books.invalid", "No.");
                });
        var versions = List.of(version("1", invalid.refusing(422)), version("2", invalid));
        var merged = merged(versions).getFirst();
        assertThat(merged.invalidStatus()).isEqualTo(400);
        var headers = new FieldList();
        var request =
                new Request("GET", "/books", "", Map.of(), headers, Response.NO_BODY, "", "http");
        assertThatThrownBy(() -> merged.handler().handle(request))
                .isInstanceOfSatisfying(
                        Fault.class, fault -> assertThat(fault.status()).isEqualTo(422));
    }

    @Test
    void versionsThatGiveAnotherKindOfContentAreRefused() {
        var file = BOOKS.producing(MediaType.OCTETS);
        assertThatThrownBy(() -> merged(List.of(version("1", BOOKS), version("2", file))))
                .hasMessage(
                        "two versions of GET /books consume or produce different media types:"
                                + " give one a @Path");
    }

    @Test
    void versionsWithDifferentAccessRulesAreRefused() {
        var closed = BOOKS.allowing(Access.ANYONE);
        assertThatThrownBy(() -> merged(List.of(version("1", BOOKS), version("2", closed))))
                .hasMessage(
                        "two versions of GET /books have different access rules: give one a @Path");
    }

    @Test
    void twoOfThreeMethodsCannotHaveTheSameVersion() {
        var three = List.of(version("1", BOOKS), version("2", BOOKS), version("1", BOOKS));
        assertThatThrownBy(() -> merged(three))
                .hasMessageContainingAll(
                        "two methods serve GET /books with @Version(\"1\")",
                        "Books of VersionsTest");
    }

    @Test
    void withEarlierDefaultsTheLaterOfTwoEqualVersionsIsServedWithAWarning() {
        var first = Route.of("Former", "GET", "/twice", in -> Response.of(200));
        var later = Route.of("Later", "GET", "/twice", in -> Response.of(200));
        var three = List.of(version("1", first), version("2", first), version("1", later));
        try (var log = new LogLines(Versions.class)) {
            assertThat(Versions.merged(three, Local.settings(Map.of("GDD_DEFAULTS", "0.3.0"))))
                    .map(Route::name)
                    .containsExactly("Later");
            assertThat(log.with("GET /twice"))
                    .singleElement()
                    .asString()
                    .contains("WARNING two methods serve", "only the later one is served");
        }
    }

    private static List<Route> merged(List<Routes> services) {
        return Versions.merged(services, Local.settings(Map.of("GDD_DEFAULTS", "0.4.0")));
    }
}
