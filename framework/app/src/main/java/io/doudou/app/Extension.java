package io.doudou.app;

import io.doudou.api.Spi;
import io.doudou.option.Option;

import java.util.List;

/**
 * Configures every application that has it on the class path; {@code security} adds logins this
 * way. Found through {@link java.util.ServiceLoader}. It uses only the public methods of {@link
 * Application}.
 */
@Spi
public interface Extension {

    /** The options that it reads, for the configuration page and the check of unknown names. */
    List<Option<?>> options();

    /**
     * Adds the features that the settings enable, if any. Called once for each application, before
     * the program configures it.
     *
     * @throws IllegalArgumentException if a setting is invalid; the application does not start then
     */
    void extend(Application application);

    /**
     * The prefix of the names of all its {@link #options}; empty by default. A start loads the
     * options only if such a name is set.
     */
    default String optionPrefix() {
        return "";
    }
}
