package billing;

import io.doudou.service.Topic;

import java.util.UUID;

// region: tasks
public interface PartnerTasks {

    @Topic("partner.notify")
    void send(Notice notice);

    record Notice(UUID id, Payment payment) {}
}
// endregion
