package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.wiring.Wiring;

import java.util.List;
import java.util.Map;

/** Stops a deployment that would bring a wrong value, or a value into the wrong environment. */
record DeploymentChecks(
        ManifestFile file, String service, DeployedService.Request request, Terminal terminal) {

    /** The checks that need no cluster. */
    void ofFiles() {
        Environment.at(file.path()).ifPresent(this::requireCurrent);
        var values = ContainerSettings.of(file.tree().get(), service).texts();
        if (file.isRendered()) {
            // The rendering has checked these.
            var rendered = ContainerSettings.of(ManifestTree.read(file.path()), service).texts();
            values.entrySet().removeAll(rendered.entrySet());
        }
        var mistakes = values.isEmpty() ? List.<String>of() : mistakes(values);
        if (!mistakes.isEmpty() && (request.isStrict() || file.isRendered())) {
            throw new Failure(
                    "no node of %s could start".formatted(service),
                    mistakes.stream().map(it -> "  " + it).toList());
        }
        mistakes.forEach(it -> terminal.warning(it + ", or no node can start"));
    }

    private List<String> mistakes(Map<String, String> values) {
        var program = request.program().get();
        if (program.isEmpty()) {
            return List.of();
        }
        var origin = file.isRendered() ? "a patch" : String.valueOf(file.path().getFileName());
        try (var options = DeclaredOptions.of(program.get())) {
            return options.mistakes(values, _ -> origin);
        }
    }

    private void requireCurrent(Environment environment) {
        if (file.objects().stream()
                .anyMatch(it ->
                        it.container(service)
                                .at("image")
                                .text()
                                .startsWith(Rendering.NO_REGISTRY))) {
            throw new Failure(
                    "%s has no image yet; run: %s push -r REPOSITORY"
                            .formatted(service, environment.command()));
        }
        if (environment.missingFiles().isEmpty() && !Rendering.isCurrent(environment)) {
            throw new Failure(
                    "the files of %s were rendered from other settings than this clone has; update your profile, or run: %s render"
                            .formatted(service, environment.command()));
        }
        var rendered = ManifestTree.read(environment.rendered()).generatedObjects();
        for (var workload : rendered.stream().filter(KubeObject::isWorkload).toList()) {
            workload.findIn(file.objects()).ifPresent(it -> requireLists(workload, it));
        }
    }

    private void requireLists(KubeObject rendered, KubeObject patched) {
        for (var name : Wiring.LISTS) {
            if (!patched.variable(service, name).contains(rendered.variable(service, name))) {
                throw new Failure(
                        "a patch replaces the system's own entries of %s; add yours in the profile"
                                .formatted(name));
            }
        }
    }

    /**
     * Compares the environment with that of the namespace.
     *
     * @param isDryRun whether the difference to an earlier manifest is only to be shown
     */
    void ofCluster(List<KubeObject> wanted, Kubectl kubectl, boolean isDryRun) {
        var chosen =
                Environment.at(file.path())
                        .orElseGet(() -> Environment.of(request.project(), request.environment()));
        if (!file.isRendered() && chosen.profile().isEmpty()) {
            return;
        }
        var system = SystemMember.of(wanted).map(SystemMember::system);
        var related =
                kubectl.workloads().stream()
                        .filter(it ->
                                it.name().equals(service)
                                        || (system.isPresent()
                                                && SystemMember.of(List.of(it))
                                                        .map(SystemMember::system)
                                                        .equals(system)))
                        .toList();
        var own = related.stream().filter(it -> it.name().equals(service)).toList();
        if (!file.isRendered()) {
            compareProfile(own.isEmpty());
        }
        if (!request.takesOver()) {
            related.forEach(it -> requireEnvironment(it, chosen, kubectl));
        }
        if (file.isRendered()
                && !isDryRun
                && own.stream().anyMatch(it -> it.json().at(Environment.MARK).isNull())) {
            requireNoManifest(chosen);
        }
    }

    /** In a namespace that lacks the service, a profile that differs is likely a second one. */
    private void compareProfile(boolean isFirst) {
        var settings = PodSettings.ofProfile(request.project(), request.environment());
        var difference =
                new SecondProfile(request.project(), service, settings, file.path()).check();
        if (difference.isPresent() && isFirst && request.isStrict()) {
            throw new Failure(difference.get());
        }
        difference.ifPresent(terminal::warning);
    }

    static void requireEnvironment(KubeObject live, Environment chosen, Kubectl kubectl) {
        var present = live.json().at(Environment.MARK).text();
        if (!present.isEmpty() && !present.equals(chosen.name())) {
            throw new Failure(
                    "%s runs the environment %s in %s, and GDD_ENV names %s"
                            .formatted(
                                    live.name(), present, kubectl.target().text(), chosen.name()),
                    List.of(
                            "  Choose the namespace with --namespace, or in kustomization.yaml.",
                            "  If the namespace is to change its environment: doudou svc deploy"
                                    + " --take-over"));
        }
    }

    /** The running pods have the user's edits of that file, or are another environment. */
    private void requireNoManifest(Environment chosen) {
        Manifests.existing(chosen.home(), service, request.environment())
                .ifPresent(manifest -> {
                    throw new Failure(
                            "the %s in this namespace was deployed from %s, whose edits the environment %s may lack"
                                    .formatted(service, manifest.getFileName(), chosen.name()),
                            List.of(
                                    "  For a second environment, choose another namespace.",
                                    "  To move this one, see the differences with"
                                            + " --dry-run, carry them over, and delete the"
                                            + " file."));
                });
    }
}
