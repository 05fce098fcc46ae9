package io.doudou.data;

import io.doudou.data.MariaDbTls.Connector;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Opens each connection with the user and password that their files have now. A file and a server
 * never change at the same moment, so the last login that worked is the fallback. Thread-safe.
 */
final class RotatingLogin {

    private static final Logger LOG = System.getLogger(RotatingLogin.class.getName());

    private static final Pattern LOGIN_IN_URL =
            Pattern.compile(
                    "(?i)(?<=[?&])(?:user|password)=[^&]*|;(?:user|password)=[^;]*|(?<=://)[^/?]*@");

    private static final Pattern PASSWORD_IN_URL =
            Pattern.compile("(?i)(?<=[?&])password=[^&]*|;password=[^;]*|:[^:/?]*@");

    /** The class of SQL states for a refused login. */
    private static final String REFUSED = "28";

    private final Supplier<DatabaseAddress> settings;
    private final AtomicReference<String> lastWarning = new AtomicReference<>("");
    private volatile DatabaseAddress working;
    private volatile @Nullable SQLException refusal;

    /** Begins with an address; {@code settings} reads it again. */
    RotatingLogin(DatabaseAddress first, Supplier<DatabaseAddress> settings) {
        this.working = first;
        this.settings = settings;
    }

    Connection connect(Connector connector) throws SQLException {
        var previous = working;
        var wanted = current(previous);
        try {
            return logIn(wanted, connector);
        } catch (SQLException failure) {
            if (!isRefusal(failure)) {
                throw failure;
            }
            warn("the database refuses the login of the settings: " + failure.getMessage());
            if (wanted.equals(previous)) {
                throw failure;
            }
            return logIn(previous, connector);
        }
    }

    /** Identifies the user of the last login that worked. */
    DatabaseAddress user() {
        return withoutPassword(working);
    }

    /** Whether the files name another user than {@link #user}. */
    boolean hasNewUser() {
        return !withoutPassword(current(working)).equals(user());
    }

    private static DatabaseAddress withoutPassword(DatabaseAddress address) {
        var url = PASSWORD_IN_URL.matcher(address.url()).replaceAll("");
        return new DatabaseAddress(url, address.user(), "");
    }

    /** Why the last attempt failed, if the server refused its login. */
    Optional<SQLException> refusal() {
        return Optional.ofNullable(refusal);
    }

    private Connection logIn(DatabaseAddress address, Connector connector) throws SQLException {
        try {
            var connection = connector.connect(address);
            if (!address.equals(working)) {
                LOG.log(Level.INFO, "new connections to the database use the changed login");
                lastWarning.set("");
            }
            working = address;
            refusal = null;
            return connection;
        } catch (SQLException failure) {
            refusal = isRefusal(failure) ? failure : null;
            throw failure;
        }
    }

    /** Only the login may change, or the connections of one pool would lead to two databases. */
    private DatabaseAddress current(DatabaseAddress previous) {
        try {
            var current = settings.get();
            if (withoutLogin(current).equals(withoutLogin(previous))) {
                return current;
            }
            warn(
                    "the database's URL has changed in more than user and password; restart to use"
                            + " it");
        } catch (IllegalArgumentException unreadable) {
            warn(unreadable.getMessage() + "; the previous login to the database stays in use");
        }
        return previous;
    }

    private static String withoutLogin(DatabaseAddress address) {
        return LOGIN_IN_URL.matcher(address.url()).replaceAll("");
    }

    private static boolean isRefusal(SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith(REFUSED);
    }

    private void warn(String sentence) {
        if (!sentence.equals(lastWarning.getAndSet(sentence))) {
            LOG.log(Level.WARNING, sentence);
        }
    }
}
