package io.doudou.cli;

import io.doudou.cli.cluster.MemberJson;
import io.doudou.cli.cluster.MemberTable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code doudou cluster members}: prints the member list of one member. */
@Command(
        name = "members",
        header = "List the members of a cluster.",
        description = {
            "",
            "The columns are those of the page /go-doudou/registry; empty ones are left out.",
            "",
            "  doudou cluster members --seed 10.0.0.5:7946",
            "  doudou cluster members --json | jq -r '.nodes[] | select(.status != \"up\") |"
                    + " .node'",
            "  GDD_MEM_KEY=... doudou cluster members     a cluster that is encrypted",
            ""
        })
final class Members implements Runnable {

    private final CommandContext context;

    @Mixin private final ClusterOptions options = new ClusterOptions();

    @Option(names = "--json", description = "Print one line of JSON.")
    private boolean json;

    Members(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        var terminal = context.terminal();
        var view = options.client(context).fetchView();
        if (json) {
            terminal.line(MemberJson.of(view));
            return;
        }
        MemberTable.of(view).print(terminal);
        terminal.line(
                terminal.dim(MemberTable.summary(view) + ", as " + view.seenBy() + " sees it"));
    }
}
