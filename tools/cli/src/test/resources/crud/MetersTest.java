package blog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import blog.MeterService.MeterInput;
import blog.TicketService.TicketInput;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.data.Database;
import io.doudou.data.schema.Tables;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MetersTest {

    @Test
    void eachTenantHasItsOwnRowsAndKeys() {
        try (var database = Database.at("jdbc:h2:mem:" + UUID.randomUUID())) {
            Tables.update(database, Meter.class, Ticket.class);
            var meters = new MeterServiceImpl(database);
            var tickets = new TicketServiceImpl(database);
            var ada = Caller.named("ada").withTenant(Tenant.of("1"));
            var bob = Caller.named("bob").withTenant(Tenant.of("2"));
            var org = UUID.randomUUID();

            ada.call(() -> meters.addMeter("a", new MeterInput("roof")));
            bob.call(() -> meters.addMeter("a", new MeterInput("hall")));
            bob.call(() -> meters.changeMeter("a", new MeterInput("yard")));

            assertEquals("roof", ada.call(() -> meters.getMeter("a")).place());
            assertEquals("bob", bob.call(() -> meters.getMeter("a")).createdBy());
            assertEquals(org, Tenant.of(org.toString()).call(() -> tickets.addTicket(new TicketInput("help"))).org());
        }
    }
}
