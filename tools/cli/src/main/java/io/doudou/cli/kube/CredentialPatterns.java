package io.doudou.cli.kube;

import io.doudou.call.CallScope;

import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the usual forms of credentials in settings. It cannot recognize all. */
final class CredentialPatterns {

    private static final Pattern SETTING =
            Pattern.compile(
                    "(?i).*(PASS|PASSWORDS|KEY|KEYS|TOKEN)"
                        + "|GDD_DB_(.*_)?URL|(?!GDD_).*_LOGIN|OTEL_.*_HEADERS|.*_(DSN|JDBC_URL)");

    private static final List<Pattern> VALUES =
            List.of(
                    // redis://user:password@host
                    Pattern.compile("://([^/?#\\s]*|[^/:\\s]*:\\S*)@"),
                    // user/password@host, user:password@tcp(host)
                    Pattern.compile("(?<![\\w.-])(?!mailto:)[\\w.-]+[:/][^\\s/@]\\S*@"),
                    Pattern.compile("(?i)(password|secret|token)\\s*=|[?&]key="),
                    Pattern.compile("(?i)\\bbearer(\\s+|%20)[^\\s,]"),
                    Pattern.compile("-----BEGIN [A-Z0-9 ]*PRIVATE KEY"),
                    // A JSON Web Token
                    Pattern.compile("\\beyJ[\\w-]+\\.[\\w-]+\\."));

    /** The name in {@code a=b}, {@code a: b} or {@code "a":"b"}, but not in {@code host:port}. */
    private static final Pattern PARAMETER =
            Pattern.compile("(?<![\\w.-])([\\w.-]++)(?:\\s*=|[\"']\\s*:|:\\s)");

    /** Names in signed URLs and connection strings, beside those that calls use. */
    private static final Pattern PARAMETER_NAME =
            Pattern.compile("(?i)(.*[_.-])?(sig|pass)|.*(signature|assertion|token|account_?key)");

    private static final Pattern SEPARATOR = Pattern.compile("[\\s,;&\"']+|=(?=[\\w+/-])");

    /** A padded key of 16 bytes or more, or a long one in mixed case or in hexadecimal. */
    private static final Pattern KEY =
            Pattern.compile(
                    "[\\w+/-]{22,}==?|(?=.*[a-z])(?=.*[A-Z])(?=.*\\d)[\\w+/-]{40,}|\\p{XDigit}{64,}");

    private CredentialPatterns() {}

    static boolean match(String name, String value) {
        // Routes such as POST /password=5/m only look like parameters.
        return CallScope.isCredential(name)
                || SETTING.matcher(name).matches()
                || (!name.equals("GDD_RATE_ROUTES") && hasCredential(value));
    }

    private static boolean hasCredential(String value) {
        return VALUES.stream().anyMatch(it -> it.matcher(value).find())
                || PARAMETER.matcher(value).results().anyMatch(it -> isCredential(it.group(1)))
                || SEPARATOR.splitAsStream(value).anyMatch(KEY.asMatchPredicate());
    }

    private static boolean isCredential(String parameter) {
        return CallScope.isCredential(parameter) || PARAMETER_NAME.matcher(parameter).matches();
    }
}
