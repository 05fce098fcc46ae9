package post.stock;

import io.doudou.service.Get;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;
import io.doudou.stream.Source;

import jakarta.annotation.security.RolesAllowed;

import java.util.List;

/** Keeps parcels. */
@Service("stock")
public interface Stock {

    /** The caller, and the stock's own setting. */
    @RolesAllowed("service:desk")
    @Post("/describe")
    String describe(List<String> words);

    /** Has no access rule, so only its port keeps strangers away. */
    @Get("/inventory")
    String inventory();

    /** The parcels whose events have arrived. */
    @Public
    @Get("/received")
    List<Long> received();

    /** Far more than a buffer holds. */
    @Public
    @Get("/labels")
    Source<String> labels(int count);

    /** Makes its health check fail or pass. */
    @Public
    @Post("/flood")
    void flood(boolean on);
}
