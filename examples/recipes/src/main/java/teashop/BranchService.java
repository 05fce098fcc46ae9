package teashop;

import io.doudou.service.Default;
import io.doudou.service.Example;
import io.doudou.service.Get;
import io.doudou.service.Header;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Put;
import io.doudou.service.Reply;
import io.doudou.service.Service;
import io.doudou.service.Status;
import io.doudou.service.Sunset;

import jakarta.annotation.security.PermitAll;

import java.util.List;
import java.util.Optional;

/** The branches of the shop: one method for each kind of parameter and result. */
@Service
public interface BranchService {
    // region: header
    @Get("/branches")
    List<String> findBranches(@Header("X-Tenant") String tenant, Search search);

    record Search(@Example("Vienna") Optional<String> city, @Default("1") int page) {}

    // endregion

    @Status(202)
    @Post("/stocktaking")
    void startStocktaking();

    @Get("/motto")
    Reply<String> getMotto();

    @Put("/hours")
    void setHours(Hours hours);

    // region: public
    /** Browsers can call this through the gateway, without a login. */
    @Public
    @PermitAll
    @Get("/hours")
    Hours getHours();

    // endregion

    @Deprecated(since = "2026-01-01")
    @Sunset("2027-06-30")
    @Get("/shelves")
    int findShelf(@Sku String sku);
}
