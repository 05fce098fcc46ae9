package program;

import io.doudou.call.Caller;

/** For tests of the compiler: a class of another module, whose source it does not have. */
public final class CurrentUser {

    private CurrentUser() {}

    public static String name() {
        return Caller.current().name();
    }
}
