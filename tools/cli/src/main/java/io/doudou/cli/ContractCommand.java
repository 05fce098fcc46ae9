package io.doudou.cli;

import io.doudou.cli.project.Failure;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * The command {@code doudou svc contract}: records the contract of each module, and accepts breaks.
 */
@Command(
        name = "contract",
        header = "Record what callers and stored data depend on, and accept breaking changes.",
        description = {
            "",
            "Writes the routes, topics and tables of each module, with all their values, to",
            "src/main/resources/doudou.contract. Run it before each release, and check the file"
                    + " in.",
            "From then on the compiler refuses changes that old and new nodes would misread.",
            "",
            "  doudou svc contract",
            "  doudou svc contract --accept Order.cents      prints the order in which to deploy",
            "  doudou svc contract --check                   for a pipeline",
            ""
        })
final class ContractCommand implements Callable<Integer> {

    private final CommandContext context;

    @Option(
            names = "--accept",
            arity = "1..*",
            paramLabel = "NAME",
            description = "Accept the breaks with these names, as the compiler gives them.")
    private List<String> accepted = List.of();

    @Option(names = "--check", description = "Write nothing; exit with 1 if a file is out of date.")
    private boolean isCheck;

    @Option(
            names = "--since",
            paramLabel = "REVISION",
            description =
                    "Forget what was recorded after this git revision, the last one that was"
                            + " shipped.")
    private Optional<String> shipped = Optional.empty();

    ContractCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (isCheck && !accepted.isEmpty()) {
            throw Failure.usageError("--check writes nothing, so it cannot --accept");
        }
        if (isCheck && shipped.isPresent()) {
            throw Failure.usageError("--check writes nothing, so it cannot record --since");
        }
        var contracts = ProjectContracts.compile(context);
        if (contracts.isEmpty()) {
            throw new Failure(
                    "there is no service, topic or table that Doudou 0.3 or later has compiled; if"
                            + " the project has an earlier release, run: doudou upgrade");
        }
        ProjectContracts.checkSystem(context);
        if (isCheck) {
            contracts.check();
            contracts.printKept();
        } else if (shipped.isPresent()) {
            contracts.updateSince(shipped.get(), accepted);
        } else {
            contracts.update(accepted);
        }
        return 0;
    }
}
