package io.doudou.generator.read;

import io.doudou.release.GeneratedFrom;

import java.io.IOException;
import java.util.Map;

import javax.annotation.processing.Filer;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** Writes the resources that {@link GeneratedFrom} compares when a program starts. */
public record FingerprintFiles(Filer filer) {

    /** Records the present version of a type, if other modules can use it. */
    public void writeVersion(TypeElement topLevel) throws IOException {
        if (topLevel.getModifiers().contains(Modifier.PUBLIC)) {
            write(GeneratedFrom.VERSIONS, topLevel, Fingerprint.of(topLevel) + "\n");
        }
    }

    /** Records the versions of the types from which the code of an interface or table comes. */
    public void writeInputs(TypeElement owner) throws IOException {
        write(GeneratedFrom.INPUTS, owner, inputs(UsedTypes.of(owner)));
    }

    static String inputs(Map<String, TypeElement> used) {
        var text = new StringBuilder();
        used.forEach((name, type) -> text.append(name + " " + Fingerprint.of(type) + "\n"));
        return text.toString();
    }

    private void write(String folder, TypeElement type, String text) throws IOException {
        ResourceFiles.besideClasses(filer).write(folder + type.getQualifiedName(), text, type);
    }
}
