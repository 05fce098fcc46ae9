package io.doudou.generator.partial;

import io.doudou.generator.read.ResourceFiles;
import io.doudou.release.GeneratedFrom;

import java.io.IOException;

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
        var text = new StringBuilder();
        UsedTypes.of(owner)
                .forEach((name, type) -> text.append(name + " " + Fingerprint.of(type) + "\n"));
        write(GeneratedFrom.INPUTS, owner, text.toString());
    }

    private void write(String folder, TypeElement type, String text) throws IOException {
        ResourceFiles.besideClasses(filer).write(folder + type.getQualifiedName(), text, type);
    }
}
