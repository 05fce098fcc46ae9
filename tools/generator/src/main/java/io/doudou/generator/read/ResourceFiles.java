package io.doudou.generator.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;

import javax.annotation.processing.Filer;
import javax.annotation.processing.FilerException;
import javax.lang.model.element.TypeElement;
import javax.tools.StandardLocation;

/** Writes the resources of a type. */
public record ResourceFiles(Filer filer, StandardLocation location) {

    public static ResourceFiles besideClasses(Filer filer) {
        return new ResourceFiles(filer, StandardLocation.CLASS_OUTPUT);
    }

    public void write(String path, String text, TypeElement origin) throws IOException {
        try (var out = filer.createResource(location, "", path, origin).openOutputStream()) {
            out.write(text.getBytes(UTF_8));
        } catch (FilerException written) {
            rethrowUnlessRepeated(written, filer);
        }
    }

    /** One build of Eclipse's IDE may come to a type twice, and the sources are the same then. */
    public static void rethrowUnlessRepeated(FilerException written, Filer filer)
            throws FilerException {
        if (!filer.getClass().getName().startsWith("org.eclipse.jdt.internal.apt.pluggable.")
                || !String.valueOf(written.getMessage()).contains("already created")) {
            throw written;
        }
    }
}
