package io.doudou.http.filter;

import io.doudou.fault.Fault;
import io.doudou.http.Request;
import io.doudou.http.text.Percent;

import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The URL of a request as the access log shows it: on one line, without secrets. */
final class LoggedUrl {

    /** The parameters that are known not to be secret. Another number may be a one-time code. */
    private static final Pattern HARMLESS =
            Pattern.compile(
                    "[\\w.-]{0,12}|[^=]*=(|true|false)|(id|page|size|limit|offset)=[0-9]{1,9}");

    /** A longer name is more likely a token with padding. */
    private static final int NAME_CHARS_MAX = 32;

    private LoggedUrl() {}

    /** The path is already decoded, so its control characters are percent-encoded again. */
    static String of(Request request, Set<String> secrets) {
        var path = request.path();
        var url = new StringBuilder(path.length() + request.query().length() + 1);
        for (int i = 0; i < path.length(); i++) {
            var c = path.charAt(i);
            if (Character.isISOControl(c)) {
                url.append(String.format("%%%02X", (int) c));
            } else {
                url.append(c);
            }
        }
        if (!request.query().isEmpty()) {
            url.append('?').append(masked(request.query(), secrets));
        }
        return url.toString();
    }

    /** Masks every value that is not known to be harmless. Names may be percent-encoded. */
    private static String masked(String query, Set<String> secrets) {
        return Arrays.stream(query.split("&", -1))
                .map(pair -> maskedPair(pair, secrets))
                .collect(Collectors.joining("&"));
    }

    private static String maskedPair(String pair, Set<String> secrets) {
        var equals = pair.indexOf('=');
        var name = equals < 0 ? pair : pair.substring(0, equals);
        if (name.length() <= NAME_CHARS_MAX
                && HARMLESS.matcher(pair).matches()
                && !isSecret(name, secrets)) {
            return pair;
        }
        return equals < 0 || name.length() > NAME_CHARS_MAX ? "***" : name + "=***";
    }

    private static boolean isSecret(String name, Set<String> secrets) {
        try {
            return secrets.contains(Percent.decodeForm(name));
        } catch (Fault malformed) {
            return false;
        }
    }
}
