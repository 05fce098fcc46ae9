package quotes;

import io.doudou.app.Application;
import io.doudou.option.Option;

/** Quotes with a discount that can be turned off while the program runs. */
public final class LiveQuotes {

    // region: option
    static final Option<Boolean> DISCOUNT = Option.flag("QUOTE_DISCOUNT", true).live();

    // endregion

    private LiveQuotes() {}

    // region: read
    public static void main(String[] args) {
        open(Application.from(args, DISCOUNT)).run();
    }

    static Application open(Application app) {
        QuoteService quotes = _ -> app.settings().get(DISCOUNT) ? 90 : 100;
        return app.serve(QuoteServiceRoutes.of(quotes));
    }
    // endregion
}
