package io.doudou.management.console;

import io.doudou.call.Caller;
import io.doudou.call.login.ConsoleToken;
import io.doudou.codec.tree.Json;
import io.doudou.figure.Figure;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.Surface;
import io.doudou.management.Management;
import io.doudou.management.ManagementOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Roster;
import io.doudou.registry.Sighting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The management pages of a node whose registry lists what the test says, called in memory. */
final class Asker implements Surface.Mounted, Roster {

    private final Settings settings;
    private final List<Sighting> listed = new ArrayList<>();

    Asker(String... settings) {
        this.settings = Nodes.settings(List.of(settings));
    }

    Asker listing(String service, String address) {
        return listing(new Sighting(service, service, address, Sighting.Status.ALIVE, Map.of()));
    }

    Asker listing(Sighting node) {
        listed.add(node);
        return this;
    }

    /** A page for a user on this machine, who has the password and the role. */
    Json page(String path, String query) throws Exception {
        return page("127.0.0.1", path, query);
    }

    Json page(String userAddress, String path, String query) throws Exception {
        var route =
                new Management()
                        .mount(this).routes().stream()
                                .filter(each -> each.path().equals("/go-doudou/api/" + path))
                                .findFirst()
                                .orElseThrow();
        var headers =
                FieldList.of(
                        "Host",
                        "localhost",
                        "Authorization",
                        Nodes.BASIC,
                        ConsoleToken.HEADER,
                        ConsoleToken.ofUser());
        var request =
                new Request(
                        route.method(),
                        route.path(),
                        query,
                        Map.of(),
                        headers,
                        Response.NO_BODY,
                        userAddress,
                        "http");
        var operator = Caller.named("ada").withRoles("operator");
        var response = operator.call(() -> route.handler().handle(request));
        return PeerEndpoint.PARSER.parse(((Body.Bytes) response.body()).content());
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public List<Option<?>> options() {
        return ManagementOptions.ALL;
    }

    @Override
    public List<Routes> services() {
        return List.of();
    }

    @Override
    public Roster roster() {
        return this;
    }

    @Override
    public boolean ready() {
        return true;
    }

    @Override
    public List<Sighting> sightings() {
        return listed;
    }

    @Override
    public List<Figure> figures() {
        return List.of();
    }
}
