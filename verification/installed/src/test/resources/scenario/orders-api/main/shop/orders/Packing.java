package shop.orders;

import io.doudou.service.Get;
import io.doudou.service.Once;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;

import java.util.List;

@Public
@Service("orders")
public interface Packing {

    // region: admit
    @RolesAllowed("service:shipping")
    @Get("/packing/{id}")
    Order getOrderToPack(long id);

    // endregion

    @Once
    @RolesAllowed("service:shipping")
    @Post("/packing/{id}")
    void notePacked(long id);

    @PermitAll
    @Get("/neighbours-of-orders")
    List<String> listNeighboursOfOrders();
}
