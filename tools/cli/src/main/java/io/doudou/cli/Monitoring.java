package io.doudou.cli;

import io.doudou.cli.edit.Templates;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.nio.file.Files;

/** The command {@code doudou svc monitoring}: writes the alert rules and the dashboard. */
@Command(
        name = "monitoring",
        header = "Write alert rules for Prometheus, and a dashboard for Grafana.",
        description = {
            "",
            "One set of files serves all services. Files that exist are kept.",
            "",
            "  monitoring/alerts.yaml            for rule_files in prometheus.yml",
            "  monitoring/prometheus-rule.yaml   the same for the Prometheus Operator: kubectl"
                    + " apply -f",
            "  monitoring/dashboard.json         to import into Grafana",
            ""
        })
final class Monitoring implements Runnable {

    private static final String RULE_HEAD =
"""
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: doudou
  # Add the labels of your Prometheus' ruleSelector, such as "release: kube-prometheus-stack".
  labels:
    app.kubernetes.io/part-of: doudou
spec:
""";

    private final CommandContext context;

    Monitoring(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        var alerts = Templates.read(Monitoring.class, "monitoring/alerts.yaml");
        write("alerts.yaml", alerts);
        write("prometheus-rule.yaml", RULE_HEAD + alerts.replaceAll("(?m)^(?=.)", "  "));
        write("dashboard.json", Templates.read(Monitoring.class, "monitoring/dashboard.json"));
    }

    private void write(String name, String text) {
        var file = context.folder().resolve("monitoring").resolve(name);
        if (Files.exists(file)) {
            context.terminal()
                    .line("  kept    monitoring/" + name + "; delete it to get this release's");
            return;
        }
        try {
            FileTree.write(file, text);
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
        context.terminal().line("  created monitoring/" + name);
    }
}
