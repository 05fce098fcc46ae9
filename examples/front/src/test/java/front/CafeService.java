package front;

import io.doudou.service.Get;
import io.doudou.service.Public;
import io.doudou.service.Service;

/** Has a type and a method with the same names as {@link ShelfService}. */
@Public
@Service
public interface CafeService {
    record Item(String drink, boolean isHot) {}

    @Get("/drinks/{name}")
    Item getItem(String name);
}
