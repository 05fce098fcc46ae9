package io.doudou.data;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Replaces the connections of a pool when a secret file names another user, and the server accepts
 * it. A full pool opens none by itself, and those of a dropped user stay open without any rights.
 */
final class UserRotation implements AutoCloseable {

    private static final Logger LOG = System.getLogger(UserRotation.class.getName());

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final DriverSource driver;
    private final ConnectionPool pool;
    private final Ticker ticker;
    private final Worker worker;

    /** Used by the worker only. */
    private DatabaseAddress pooledUser;

    UserRotation(DriverSource driver, ConnectionPool pool, Ticker ticker) {
        this.driver = driver;
        this.pool = pool;
        this.ticker = ticker;
        this.pooledUser = driver.login().user();
        this.worker = new Workers(ticker).create("database-user", this::followFiles);
    }

    /** Starts only if the user or the URL comes from a file. */
    void start(Settings settings, Option<String> url) {
        if (Stream.of(url, DatabaseOptions.USER)
                .anyMatch(each -> settings.text(each.key() + "_FILE").isPresent())) {
            worker.start();
        }
    }

    private void followFiles() throws InterruptedException, SQLException {
        if (driver.login().hasNewUser()) {
            driver.getConnection().close();
        }
        var user = driver.login().user();
        // Meanwhile, a connection that is being opened for the previous user reaches the pool.
        ticker.sleep(INTERVAL);
        if (!user.equals(pooledUser)) {
            pooledUser = user;
            pool.renew();
            LOG.log(Level.INFO, "the previous database user gets no new transactions");
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
