package billing;

import io.doudou.service.Content;
import io.doudou.service.Header;
import io.doudou.service.Post;
import io.doudou.service.Remote;
import io.doudou.service.Service;

/** The address at which a partner takes our webhooks. */
@Remote
@Service("partner")
public interface Partner {

    @Post("/webhooks/payments")
    void paid(
            @Header("Webhook-Id") String id,
            @Header("Webhook-Timestamp") long timestamp,
            @Header("Webhook-Signature") String signature,
            @Content("application/json") byte[] body);
}
