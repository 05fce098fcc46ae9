package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Passing;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.logging.Console;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

class StartTextTest {

    @Test
    void aRouteIsListedUnderTheWholeNameOfItsMethod() {
        var route =
                Route.of("Course", "DELETE", "/course", _ -> Response.of(204))
                        .procedure("Courses.DeleteCourse", Passing.NAMED);
        var text = new StartText(new Console(false, StandardCharsets.UTF_8));

        assertThat(text.routes(List.of(route), "")).contains("  DeleteCourse  DELETE  /course");
    }
}
