package front;

import io.doudou.service.Get;
import io.doudou.service.Public;
import io.doudou.service.Service;

import java.util.List;

// region: interface
/** The books on the shelves. */
@Service
public interface ShelfService {
    record Item(long id, String title) {}

    record Purchase(Item item, long pricePaid) {}

    @Public
    @Get("/books/{id}")
    Item getItem(long id);

    /** Not marked, so only other services reach it. */
    List<Purchase> getPurchases();
}
// endregion
