package io.doudou.mcp;

import io.doudou.option.Option;

import java.util.List;

/** The settings of the Model Context Protocol. */
public final class McpOptions {

    /**
     * The path at which agents list and call the methods with {@code @Tool}, below the root path;
     * usually {@code /mcp}. Empty: there are no tools.
     */
    public static final Option<String> PATH =
            Option.text("GDD_MCP_PATH", "")
                    .where(
                            text -> text.matches("(/\\w[\\w.-]*)*"),
                            "a path such as /mcp, or empty");

    /**
     * Adds the map, traces and logs of the console as read-only tools, for agents on the same
     * machine. Needs the management pages on the port of the services.
     */
    public static final Option<Boolean> CONSOLE = Option.flag("GDD_MCP_CONSOLE", false);

    /** All of these options, for the configuration page and unknown-name warnings. */
    public static final List<Option<?>> ALL = List.of(PATH, CONSOLE);

    private McpOptions() {}
}
