package io.doudou.generator;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Service;
import io.doudou.generator.write.OperationExamples;

import java.io.IOException;
import java.util.Optional;

import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;

/** Loads the examples of an interface, a resource in its package. */
record ExampleFiles(ModuleFolders folders, Reporter reporter) {

    /** The examples; none without a file, or after reporting one that cannot be read. */
    OperationExamples of(Service service, TypeElement type) {
        var name = type.getSimpleName() + OperationExamples.SUFFIX;
        try {
            var examples = read(type, ModuleFolders.path(service.javaName().packageName(), name));
            examples.ifPresent(each -> warnOfStrays(each, service, type));
            return examples.map(OperationExamples::new).orElse(OperationExamples.NONE);
        } catch (IOException failure) {
            reporter.error(name + ": " + failure.getMessage(), type);
            return OperationExamples.NONE;
        }
    }

    private void warnOfStrays(Json examples, Service service, TypeElement type) {
        var name = type.getSimpleName() + OperationExamples.SUFFIX;
        var methods = service.methods().stream().map(Method::name).toList();
        for (var method : examples.members().keySet()) {
            if (!methods.contains(method)) {
                var message = name + " has examples for " + method + ", which is not a method";
                reporter.report(Diagnostic.Kind.WARNING, message + ": rename or remove them", type);
            }
        }
    }

    /** The copy comes first, because Maven may have replaced properties in it. */
    private Optional<Json> read(TypeElement type, String path) throws IOException {
        var copy = folders.readCopy(path);
        var bytes = copy.isPresent() ? copy : folders.readSource(type, path);
        return bytes.isEmpty()
                ? Optional.empty()
                : Optional.of(TreeParser.strict(TreeParser.DEPTH_DEFAULT).parse(bytes.get()));
    }
}
