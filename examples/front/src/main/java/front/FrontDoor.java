package front;

import io.doudou.app.Application;
import io.doudou.gateway.Gateway;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;

/** A gateway that forbids other sites to show its responses in a frame. */
public final class FrontDoor {

    private FrontDoor() {}

    // region: main
    public static void main(String[] args) {
        Gateway.on(Application.from(args)).filter(FrontDoor::noFrames).run();
    }

    static Response noFrames(Request request, Handler next) throws Exception {
        return next.handle(request).with("X-Frame-Options", "DENY");
    }
    // endregion
}
