package post.desk;

import io.doudou.service.Topic;

/** The events of the desk. */
public interface DeskEvents {

    @Topic("parcels.sent")
    void sent(Sent parcel);

    record Sent(long id) {}
}
