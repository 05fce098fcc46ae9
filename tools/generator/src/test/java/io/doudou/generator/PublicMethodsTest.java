package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.http.Access;
import io.doudou.http.Route;
import io.doudou.http.Routes;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code @Public} marks the routes of the annotated methods, and no others. */
class PublicMethodsTest {

    @TempDir static Path output;
    private static Routes shelves;

    @BeforeAll
    static void compile() throws Exception {
        shelves =
                Compiled.good("../published", output).routesReturning("published.ShelfService", "");
    }

    @Test
    void onlyAnnotatedMethodsArePublic() {
        assertThat(publicNames(shelves)).containsExactly("Shelf", "Sort", "Add");
        assertThat(shelves.list())
                .extracting(Route::isIdempotent)
                .containsExactly(true, true, true, false);
        assertThat(shelves.list().getFirst().access()).contains(Access.ANYONE);
        assertThat(shelves.list().getLast().access()).isEmpty();
    }

    @Test
    void theMarksSurviveEveryCopy() {
        var copy =
                shelves.named("other")
                        .filtered((request, next) -> next.handle(request))
                        .allowing(Access.LOGGED_IN)
                        .translated()
                        .withExamplesOnPrefer()
                        .inChosenEncoding();

        assertThat(publicNames(copy)).containsExactly("Shelf", "Sort", "Add");
        assertThat(copy.list())
                .extracting(Route::isIdempotent)
                .containsExactly(true, true, true, false);
    }

    @Test
    void routesCanBeMarkedWithoutAnAnnotation() {
        assertThat(publicNames(shelves.asPublic())).hasSize(4);
        assertThat(publicNames(shelves.asPublic("Export"))).hasSize(4);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> shelves.asPublic("Import"))
                .withMessageContaining("no route named Import");
    }

    @Test
    void anInterfaceMarksWhatItDeclaresOrInherits(@TempDir Path folder) throws Exception {
        var source =
                """
                package shop;
                import io.doudou.service.*;
                interface Base { void inherited(); }
                @Public interface Front extends Base { void declared(); void redeclared(); }
                interface Back { void beside(); }
                @Service public interface Shop extends Front, Back { void own(); void redeclared(); }
                """;
        var file = Files.writeString(folder.resolve("Shop.java"), source);

        assertThat(publicNames(Compiled.file(file).routesReturning("shop.Shop", "")))
                .containsExactly("Declared", "Inherited");
    }

    private static List<String> publicNames(Routes routes) {
        return routes.list().stream().filter(Route::isPublic).map(Route::name).toList();
    }
}
