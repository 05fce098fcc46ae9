package billing;

import io.doudou.service.Content;
import io.doudou.service.Header;
import io.doudou.service.Post;
import io.doudou.service.Service;

// region: service
@Service("webhooks")
public interface Webhooks {

    @Post("/webhooks/payments")
    void paid(
            @Header("Webhook-Id") String id,
            @Header("Webhook-Timestamp") long timestamp,
            @Header("Webhook-Signature") String signature,
            @Content("application/json") byte[] body);
}
// endregion
