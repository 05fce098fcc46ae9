package io.doudou.generator;

import io.doudou.generator.read.ResourceFiles;
import io.doudou.release.CompiledDefaults;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/** Writes the resources from which a running program learns its {@link CompiledDefaults}. */
final class DefaultsFiles {

    private final ProcessingEnvironment environment;
    private final Set<String> written = new HashSet<>();

    DefaultsFiles(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    /** Records the defaults of a class, if it has a main method. */
    void writeIfProgram(TypeElement type, ReleaseNumber defaults) throws IOException {
        if (isProgram(type)) {
            write(CompiledDefaults.PROGRAMS, type, defaults);
        }
    }

    static boolean isProgram(TypeElement type) {
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .filter(method -> method.getSimpleName().contentEquals("main"))
                .anyMatch(method -> method.getReturnType().getKind() == TypeKind.VOID);
    }

    /** Records the defaults of an interface or table. */
    void writeForType(TypeElement type, ReleaseNumber defaults) throws IOException {
        write(CompiledDefaults.TYPES, type, defaults);
    }

    private void write(String folder, TypeElement type, ReleaseNumber defaults) throws IOException {
        var name = folder + environment.getElementUtils().getBinaryName(type);
        if (!written.add(name)) {
            return;
        }
        var given = environment.getOptions().get(StricterRule.PROPERTY);
        var isUnnamed = given == null || given.isBlank() || given.equals(CompiledDefaults.UNNAMED);
        var text = isUnnamed ? CompiledDefaults.UNNAMED : defaults.toString();
        ResourceFiles.besideClasses(environment.getFiler()).write(name, text + "\n", type);
    }
}
