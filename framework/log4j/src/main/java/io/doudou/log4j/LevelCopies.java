package io.doudou.log4j;

import org.apache.logging.log4j.core.config.Configuration;

import java.util.HashMap;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Gives loggers of {@code java.util.logging} the levels that Log4j's configuration has for their
 * names, so that lines which Log4j would not write are not made.
 */
final class LevelCopies {

    /** Strong references, because a garbage-collected logger loses its level. */
    private final Map<String, Logger> loggers = new HashMap<>();

    synchronized void copy(Configuration configuration) {
        var levels = new HashMap<String, Level>();
        configuration
                .getLoggers()
                .forEach((name, logger) -> {
                    if (logger.getExplicitLevel() != null) {
                        levels.put(name, Levels.of(logger.getExplicitLevel()));
                    }
                });
        levels.putIfAbsent("", Levels.of(configuration.getRootLogger().getLevel()));
        levels.keySet().forEach(name -> loggers.computeIfAbsent(name, Logger::getLogger));
        // Null where a level was removed, so that the logger inherits its parent's.
        loggers.forEach((name, logger) -> logger.setLevel(levels.get(name)));
    }
}
