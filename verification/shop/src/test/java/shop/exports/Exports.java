package shop.exports;

import io.doudou.service.Download;
import io.doudou.service.Get;
import io.doudou.service.Service;
import io.doudou.stream.Source;

import java.io.IOException;

/** Responses that take a connection of the database in different ways, and one that takes none. */
@Service("exports")
interface Exports {

    @Get("/dao")
    Source<Sale> dao();

    @Get("/producer")
    Source<String> producer();

    @Get("/cursor")
    Source<String> cursor();

    @Get("/pipe")
    Download pipe() throws IOException;

    @Get("/released")
    Source<String> released();
}
