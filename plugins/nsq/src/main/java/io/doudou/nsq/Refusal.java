package io.doudou.nsq;

import java.io.IOException;

/** An error response of nsqd. It has executed neither that command nor a later one. */
final class Refusal extends IOException {

    private static final long serialVersionUID = 1;

    Refusal(String response) {
        super(response);
    }

    boolean isUnauthorized() {
        return response().startsWith("E_UNAUTHORIZED");
    }

    /** Whether the server will never take this message. */
    boolean isOfSize() {
        return response().startsWith("E_BAD_MESSAGE") && response().contains("too big");
    }

    /** What to do; empty if the response says all. */
    String remedy() {
        if (response().contains("TLS required")) {
            return "; set GDD_NSQ_TLS=true";
        }
        return response().contains("AUTH") ? "; see GDD_NSQ_SECRET" : "";
    }

    private String response() {
        return String.valueOf(getMessage());
    }
}
