package io.doudou.http.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.text.OnceRoutes;
import io.doudou.registry.Node;
import io.doudou.selector.Selector;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** Where a call with an {@code Idempotency-Key} is repeated. */
class OnceAttemptsTest {

    private static final String ROUTE = "POST /pay";
    private static final Node FIRST = new Node("a", "a:1", OnceRoutes.metadata(List.of(ROUTE)));
    private static final Node SECOND = new Node("b", "b:1", OnceRoutes.metadata(List.of(ROUTE)));
    private static final Node WITHOUT_ONCE = new Node("c", "c:1", Map.of());

    private final OnceAttempts attempts = new OnceAttempts(ROUTE);

    @Test
    void aCallThatMayHaveRunGoesOnlyToNodesWithThePromise() {
        fail(FIRST, new Unknown("the response was lost"));

        assertThat(attempts.isRepeatable()).isTrue();
        assertThat(next()).containsExactly(FIRST, SECOND);
    }

    @Test
    void aCallThatMayHaveRunAtANodeWithoutThePromiseIsNotRepeated() {
        fail(WITHOUT_ONCE, new Unknown("the response was lost"));

        assertThat(attempts.isRepeatable()).isFalse();
    }

    @Test
    void aCallThatWasNeverSentMayGoToAnyNode() {
        fail(FIRST, new Unreachable("the connection was refused"));

        assertThat(next()).containsExactly(FIRST, SECOND, WITHOUT_ONCE);
    }

    private void fail(Node node, ServiceException failure) {
        attempts.begin(node);
        attempts.ended(new AttemptResult.Failed(Verdict.LOST, true, failure));
    }

    private List<Node> next() {
        var nodes = List.of(FIRST, SECOND, WITHOUT_ONCE);
        return attempts.narrow(
                        new Candidates(
                                Peers.View.EMPTY,
                                nodes,
                                Map.of(),
                                Selector.roundRobin(),
                                CanarySplit.NONE))
                .nodes();
    }
}
