package post.desk;

import io.doudou.service.Get;
import io.doudou.service.Once;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;

/** Takes parcels. */
@Public
@Service("desk")
public interface Desk {

    /** Stores a parcel and its event, and returns its id. */
    @Once
    @Post("/parcels")
    long send();

    /** What the stock sees of a call that the desk makes in its own name. */
    @Get("/as-desk")
    String askAsDesk();

    /** The same call in the name of the anonymous client. */
    @Get("/as-client")
    String askAsClient();
}
