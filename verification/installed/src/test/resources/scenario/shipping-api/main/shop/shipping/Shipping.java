package shop.shipping;

import io.doudou.service.Authenticated;
import io.doudou.service.Get;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;
import io.doudou.stream.Source;

import jakarta.annotation.security.PermitAll;

import java.util.List;

@Public
@Service("shipping")
public interface Shipping {

    record Parcel(long orderId, String content) {}

    @Authenticated
    @Get("/parcels")
    Source<Parcel> listParcels();

    @PermitAll
    @Get("/neighbours-of-shipping")
    List<String> listNeighboursOfShipping();

    /** Fails in version 2.0. */
    @PermitAll
    @Get("/label")
    String getLabel();

    /** Publishes an event whose receiver waits while the trouble lasts. */
    @PermitAll
    @Post("/jam")
    void jam();

    /** Computes while the trouble lasts. */
    @PermitAll
    @Post("/spin")
    void spin();
}
