package io.doudou.cli.finding;

import io.doudou.cli.finding.Shipment.Fact;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.project.Repository;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;
import io.doudou.contract.Attribute;
import io.doudou.contract.Contract;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/** Reads the facts of a {@link Shipment} that follow from its libraries and its system. */
final class ProjectFacts {

    private ProjectFacts() {}

    static Set<Fact> of(Service service) throws IOException {
        var facts = EnumSet.noneOf(Fact.class);
        if (service.jars().stream()
                .map(jar -> String.valueOf(jar.getFileName()))
                .anyMatch(name -> name.matches("doudou-(grpc|gomicro)-.*"))) {
            facts.add(Fact.RPC_LIBRARIES);
        }
        var system = SystemFolder.around(service.project().home());
        if (system.isPresent()) {
            facts.add(Fact.IN_SYSTEM);
            for (var module : Repository.in(system.get().root()).whole().modules()) {
                if (hasOpenRegistration(contractOf(module))) {
                    facts.add(Fact.OPEN_REGISTRATION);
                }
            }
        }
        return facts;
    }

    /** A command for one service may not have built the others. */
    private static Contract contractOf(Module module) throws IOException {
        var compiled = Contract.compiled(module.classes());
        return compiled.isEmpty() ? ModuleContract.released(module.folder()) : compiled;
    }

    /** The method of {@code doudou add users} as it was generated, without an invitation code. */
    private static boolean hasOpenRegistration(Contract contract) {
        return contract.sections().stream()
                .filter(it -> it.name().equals("accounts"))
                .filter(it ->
                        it.type("NewAccount")
                                .filter(record -> record.members().size() == 2)
                                .isPresent())
                .flatMap(it -> it.operations().stream())
                .anyMatch(it ->
                        it.name().equals("register") && it.get(Attribute.ACCESS).equals("anyone"));
    }
}
