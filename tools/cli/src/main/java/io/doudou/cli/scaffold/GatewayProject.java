package io.doudou.cli.scaffold;

import io.doudou.cli.project.Coordinates;
import io.doudou.cli.project.Names;

import java.util.ArrayList;
import java.util.List;

/** The files of a new project whose program is a gateway: {@code doudou svc init --gateway}. */
public record GatewayProject(String doudouVersion) {

    public List<Skeleton.File> files(Names names) {
        var pom = new FilePom(List.of(Coordinates.ofModule("gateway")), doudouVersion);
        var files = new ArrayList<>(List.of(pom.file(names, "Main")));
        files.addAll(Skeleton.ofGateway(names, doudouVersion).files());
        return files;
    }
}
