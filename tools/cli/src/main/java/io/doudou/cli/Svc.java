package io.doudou.cli;

import picocli.CommandLine.Command;

/**
 * The command {@code doudou svc}: groups the commands for the project of a service, and prints
 * their help when called alone.
 */
@Command(
        name = "svc",
        header = "Create, extend and run a service project.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "%nCommands%n",
        optionListHeading = "%nOptions%n")
final class Svc extends CommandGroup {}
