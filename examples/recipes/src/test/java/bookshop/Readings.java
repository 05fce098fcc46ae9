package bookshop;

import io.doudou.service.Once;
import io.doudou.service.Post;
import io.doudou.service.Service;

import java.util.UUID;

/** Sells the seats of a reading. */
@Service
public interface Readings {

    @Once
    @Post("/tickets")
    Ticket buy(Purchase purchase);

    record Purchase(int seat, String card) {}

    record Ticket(UUID id, int seat) {}
}
