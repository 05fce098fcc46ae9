package io.doudou.cli;

import picocli.CommandLine.Command;

/**
 * The command {@code doudou cluster}: groups the commands that inspect a gossip cluster, and prints
 * their help when called alone.
 */
@Command(
        name = "cluster",
        header = "Inspect a gossip cluster: members, response times, changes.",
        description = {
            "",
            "Queries one member without joining, so no node lists this program as a member.",
            "",
            "  doudou cluster members                     as the seed node of this machine sees it",
            "  doudou cluster members --seed 10.0.0.5:7946",
            "  doudou cluster ping --seed 10.0.0.5        UDP and TCP, with times",
            "  doudou cluster watch --seed 10.0.0.5       a line for every change",
            ""
        },
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "%nCommands%n",
        optionListHeading = "Options%n")
final class Cluster extends CommandGroup {}
