package io.doudou.http;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Adds the headers {@code Deprecation} and {@code Sunset}, unless the handler throws. */
final class DeprecatedHandler implements Handler {

    /** Unlike RFC 1123, HTTP requires two digits for the day. */
    private static final DateTimeFormatter HTTP_DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM uuuu '00:00:00 GMT'", Locale.US);

    private final Handler handler;
    private final String deprecation;
    private final String sunset;

    /**
     * @param since a day such as {@code 2026-11-22}; empty: unknown
     * @param sunset the day of removal, in the same format
     */
    DeprecatedHandler(Handler handler, String since, String sunset) {
        this.handler = handler;
        this.deprecation =
                since.isEmpty()
                        ? ""
                        : "@" + LocalDate.parse(since).atStartOfDay().toEpochSecond(ZoneOffset.UTC);
        this.sunset = sunset.isEmpty() ? "" : HTTP_DATE.format(LocalDate.parse(sunset));
    }

    @Override
    public Response handle(Request request) throws Exception {
        var response = handler.handle(request);
        if (!deprecation.isEmpty()) {
            response = response.with("Deprecation", deprecation);
        }
        return sunset.isEmpty() ? response : response.with("Sunset", sunset);
    }
}
