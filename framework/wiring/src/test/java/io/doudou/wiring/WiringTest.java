package io.doudou.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Settings;
import io.doudou.system.QueueOfTopic;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.SystemProgram.Events;
import io.doudou.wiring.SystemProgram.Trait;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;

class WiringTest {

    private final SystemProgram gateway =
            program("gateway", Set.of(), Set.of(), none(), Trait.GATEWAY);
    private final SystemProgram orders =
            program(
                    "orders",
                    Set.of(),
                    Set.of("shipping"),
                    new Events(Set.of("placed"), Set.of(), Set.of()),
                    Trait.KEEPS_EVENTS);
    private final SystemProgram shipping =
            program(
                    "shipping",
                    Set.of("orders"),
                    Set.of(),
                    new Events(
                            Set.of(),
                            Set.of("placed", "paid"),
                            Set.of(
                                    new QueueOfTopic("placed", "a,b=c"),
                                    new QueueOfTopic("paid", "x"))));
    private final SystemModel model = new SystemModel("shop", List.of(shipping, gateway, orders));
    private final Wiring wiring = new Wiring(model, new SystemKeys(Map.of()));

    @Test
    void aPublisherKnowsTheQueuesOfItsTopics() {
        var settings =
                Settings.none()
                        .with(
                                SystemOptions.QUEUES,
                                variables(wiring, orders).getOrDefault("GDD_SYSTEM_QUEUES", ""));

        assertThat(QueueOfTopic.in(settings)).containsExactly(new QueueOfTopic("placed", "a,b=c"));
    }

    @Test
    void aPrivateKeyGoesToItsProgramAlone() {
        var key = wiring.keys().privateKey("shipping");

        assertThat(model.programs())
                .filteredOn(it -> variables(wiring, it).toString().contains(key))
                .containsExactly(shipping);
    }

    @Test
    void whatTheUserHasSetIsLeftOut() {
        var place = new Wiring.Place("1", "node", List.of(), true, Wiring.CONSOLE_KEY::equals);

        assertThat(variables(wiring, orders)).containsKey(Wiring.CONSOLE_KEY);
        assertThat(wiring.of(orders, place)).isNotEmpty().doesNotContainKey(Wiring.CONSOLE_KEY);
    }

    @Test
    void theEntriesOfTheUserAddToTheDerivedOnes() {
        var place = new Wiring.Place("1", "node", List.of(), true, _ -> true);
        var own =
                Settings.none()
                        .with(SystemOptions.CALLERS, " partner:KEY,")
                        .with(SystemOptions.QUEUES, "placed=mail")
                        .with(SystemOptions.SERVICES, "blog,orders")
                        .with(SystemOptions.GATEWAY_KEY, "mine");

        assertThat(Wiring.joined(wiring.of(orders, place), own))
                .containsEntry(
                        "GDD_SYSTEM_CALLERS",
                        "shipping:" + wiring.keys().publicKey("shipping") + ",partner:KEY")
                .containsEntry("GDD_SYSTEM_QUEUES", "placed=a%2Cb%3Dc,placed=mail");
        assertThat(Wiring.joined(wiring.ofGateway(), own))
                .isEqualTo(Map.of("GDD_SYSTEM_SERVICES", "gateway,shipping,blog,orders"));
    }

    @Test
    void aKeyOfTheUserReplacesTheDerivedKeyOfThatCaller() {
        var own = Settings.none().with(SystemOptions.CALLERS, "shipping:OLD,shipping:NEW");

        assertThat(Wiring.joined(variables(wiring, orders), own))
                .containsEntry("GDD_SYSTEM_CALLERS", "shipping:OLD,shipping:NEW");
    }

    @Test
    void storedKeysGiveTheSameSettings() {
        var first = variables(wiring, shipping);
        var other = new Wiring(model, new SystemKeys(Map.of()));

        assertThat(variables(new Wiring(model, new SystemKeys(wiring.keys().all())), shipping))
                .isEqualTo(first);
        assertThat(variables(other, shipping)).isNotEqualTo(first);
        assertThat(model.programs())
                .allMatch(it -> other.withoutKeys(it).equals(wiring.withoutKeys(it)));
    }

    @Test
    void onlyCallersReachAProgramAndComeAfterIt() {
        assertThat(model.callersOf(shipping)).containsExactly(gateway, shipping);
        assertThat(model.callersOf(orders)).containsExactly(gateway, orders, shipping);
        assertThat(model.inOrder(List.of(gateway, shipping, orders), _ -> List.of()))
                .containsExactly(orders, shipping, gateway);
    }

    @Test
    void whatCannotBeDerivedIsNamed() {
        var vague = program("mail", Set.of(), Set.of("shiping"), none(), Trait.UNKNOWN_CALLS);
        var larger = new SystemModel("shop", List.of(vague, shipping));

        assertThat(model.gaps()).isEmpty();
        assertThat(String.join("\n", larger.gaps()))
                .contains("mail computes the name of a service", "mail admits service:shiping");
        assertThat(larger.callersOf(shipping)).contains(vague);
    }

    private static Map<String, String> variables(Wiring wiring, SystemProgram program) {
        return wiring.of(program, new Wiring.Place("1", "node", List.of(), true, _ -> false));
    }

    private static Events none() {
        return new Events(Set.of(), Set.of(), Set.of());
    }

    private static SystemProgram program(
            String name, Set<String> calls, Set<String> admits, Events events, Trait... traits) {
        var route = new SystemProgram.PublicRoute("GET /" + name, name, "get");
        return new SystemProgram(
                name, Set.of(name), calls, List.of(route), admits, events, Set.of(traits));
    }
}
