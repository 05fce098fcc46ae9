package billing;

import java.util.function.Consumer;

/** Both directions of the webhooks. */
final class Hooks {

    private Hooks() {}

    static Webhooks receiver(Signer signer, Consumer<Payment> payments) {
        // region: receive
        Webhooks webhooks =
                (id, timestamp, signature, body) -> {
                    signer.check(id, timestamp, signature, body);
                    payments.accept(PaymentJson.read(body));
                };
        // endregion
        return webhooks;
    }

    static PartnerTasks sender(Signer signer, Partner partner) {
        // region: send
        PartnerTasks sender =
                notice -> {
                    var id = notice.id().toString();
                    var body = PaymentJson.write(notice.payment());
                    long now = signer.clock().instant().getEpochSecond();
                    partner.paid(id, now, signer.sign(id, now, body), body);
                };
        // endregion
        return sender;
    }
}
