package io.doudou.mcp;

import io.doudou.service.Change;
import io.doudou.service.Created;
import io.doudou.service.Default;
import io.doudou.service.Delete;
import io.doudou.service.Download;
import io.doudou.service.Get;
import io.doudou.service.Header;
import io.doudou.service.Patch;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Put;
import io.doudou.service.Service;
import io.doudou.service.Tool;
import io.doudou.stream.Source;

import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

/** A service whose tools have all kinds of arguments and results. */
@Service
public interface Workshop {

    /**
     * A part.
     *
     * @param name as in the catalog
     */
    record Part(long id, @NotBlank String name, BigDecimal price, List<String> tags) {}

    record Edit(Change<String> name, Change<@Nullable String> note) {}

    record Tree(String name, List<Tree> children) {}

    sealed interface Figure {
        record Circle(int radius) implements Figure {}

        record Square(int side) implements Figure {}
    }

    /**
     * Finds a part.
     *
     * @param id its number
     * @return the part
     * @throws Fault 404 part.unknown when there is none
     */
    @Tool
    @Public
    @Get("/parts/{id}")
    Part getPart(@Min(1) long id);

    /** Adds a part. */
    @Tool
    @Public
    @Post("/parts")
    Created<Part> addPart(Part part);

    /** Changes a part. */
    @Tool
    @Patch("/parts/{id}")
    String editPart(long id, Edit edit);

    /** Removes a part. */
    @Tool
    @Public
    @RolesAllowed("keeper")
    @Delete("/parts/{id}")
    void removePart(long id);

    /** Searches. */
    @Tool
    @Get("/search")
    List<String> search(List<String> words, @Default("10") int max, @Nullable UUID owner);

    /** Takes a form, and a header. */
    @Tool
    @Public
    @Post("/notes")
    String note(String text, @Header("X-Tenant") @Nullable String tenant);

    /** Reads a shelf. */
    @Tool
    @Public
    @Get("/shelves/{name}")
    String shelf(String name);

    @Public
    @Get("/shelves/locked")
    String lockedShelf();

    /** Returns its argument. */
    @Tool
    @Put("/trees")
    Tree copyTree(Tree tree);

    /** Returns its argument. */
    @Tool
    @Post("/shapes")
    List<Figure> copyFigures(List<Figure> figures);

    /** Counts, and fails at 13. */
    @Tool
    @Public
    @Get("/numbers")
    Source<Integer> count(int from, int to);

    /** Never returns. */
    @Tool
    @Post("/hang")
    void hang() throws InterruptedException;

    /** Never has a value. */
    @Tool
    @Get("/silence")
    Source<String> listen();

    /** Returns a file. */
    @Tool
    @Public
    @Get("/catalog")
    Download catalog(int lines);

    /** Says who calls. */
    @Tool
    @Public
    @Get("/whoami")
    String whoami();
}
