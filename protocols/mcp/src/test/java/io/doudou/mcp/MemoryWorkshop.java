package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Routes;
import io.doudou.service.Created;
import io.doudou.service.Download;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** Shows in its results what has arrived. */
public final class MemoryWorkshop implements Workshop {

    public static Routes routes() {
        return WorkshopRoutes.of(new MemoryWorkshop());
    }

    @Override
    public Part getPart(long id) {
        if (id == 404) {
            throw new Fault(404, "part.unknown", "There is no part 404.").with("nearest", "403");
        }
        if (id == 403) {
            throw new Fault(403, "part.reserved", "This part is reserved.");
        }
        if (id == 500) {
            throw new IllegalStateException("the password is swordfish");
        }
        return new Part(id, "bolt", new BigDecimal("0.25"), List.of());
    }

    @Override
    public Created<Part> addPart(Part part) {
        return Created.at("/parts/" + part.id(), part);
    }

    @Override
    public String editPart(long id, Edit edit) {
        return edit.note().orElse("kept") + "";
    }

    @Override
    public void removePart(long id) {}

    @Override
    public List<String> search(List<String> words, int max, @Nullable UUID owner) {
        return Stream.concat(words.stream(), Stream.of(max + " " + owner)).toList();
    }

    @Override
    public String note(String text, @Nullable String tenant) {
        return text + " of " + tenant;
    }

    @Override
    public String shelf(String name) {
        return name;
    }

    @Override
    public String lockedShelf() {
        return "no tool";
    }

    @Override
    public Tree copyTree(Tree tree) {
        return tree;
    }

    @Override
    public List<Figure> copyFigures(List<Figure> figures) {
        return figures;
    }

    @Override
    public Source<Integer> count(int from, int to) {
        return Source.<Integer>of(
                        () -> Stream.iterate(from, each -> each <= to, each -> each + 1).iterator())
                .map(MemoryWorkshop::lucky);
    }

    private static int lucky(int number) {
        if (number == 13) {
            throw new Fault(409, "number.unlucky", "13 is unlucky.");
        }
        return number;
    }

    @Override
    public void hang() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @Override
    public Source<String> listen() {
        return Source.from(_ -> hang());
    }

    @Override
    public Download catalog(int lines) {
        return Download.of("all parts.csv", "text/csv", "1,bolt\n".repeat(lines).getBytes(UTF_8));
    }

    @Override
    public String whoami() {
        return Caller.current().name() + " " + CallScope.current().traceParent().orElse("untraced");
    }
}
