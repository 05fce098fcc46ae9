package io.doudou.generator;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Service;
import io.doudou.generator.write.OperationExamples;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.tools.StandardLocation;

/**
 * Loads the examples of an interface, a resource in its package. Builds copy it to the class output
 * folder before compiling.
 */
record ExampleFiles(ProcessingEnvironment environment) {

    /** The examples; none without a file, or after reporting one that cannot be read. */
    OperationExamples of(Service service, TypeElement type) {
        var name = type.getSimpleName() + OperationExamples.SUFFIX;
        try {
            var examples = read(service.javaName().packageName(), name);
            var methods = service.methods().stream().map(Method::name).toList();
            for (var method : examples.members().keySet()) {
                if (!methods.contains(method)) {
                    var message = name + " has examples for " + method + ", which is not a method";
                    environment
                            .getMessager()
                            .printWarning(message + ": rename or remove them", type);
                }
            }
            return new OperationExamples(examples);
        } catch (NoSuchFileException | FileNotFoundException noFile) {
            return OperationExamples.NONE;
        } catch (IOException failure) {
            environment.getMessager().printError(name + ": " + failure.getMessage(), type);
            return OperationExamples.NONE;
        }
    }

    private Json read(String packageName, String name) throws IOException {
        var file =
                environment
                        .getFiler()
                        .getResource(StandardLocation.CLASS_OUTPUT, packageName, name);
        try (var in = file.openInputStream()) {
            return TreeParser.strict(TreeParser.DEPTH_DEFAULT).parse(in.readAllBytes());
        }
    }
}
