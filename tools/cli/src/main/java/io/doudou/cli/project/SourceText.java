package io.doudou.cli.project;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.lang.model.SourceVersion;
import javax.tools.SimpleJavaFileObject;

/**
 * A Java source file that was read once, so that positions of the compiler are valid in this text.
 */
public final class SourceText extends SimpleJavaFileObject {

    private final Path file;
    private final String text;
    private final boolean isSingleFile;

    private SourceText(Path file, String text, boolean isSingleFile) {
        super(file.toUri(), Kind.SOURCE);
        this.file = file;
        this.text = text;
        this.isSingleFile = isSingleFile;
    }

    /** A text that is compiled in place of the file's content. */
    public static SourceText of(Path file, String text) {
        return new SourceText(file, text, false);
    }

    /** The text of a program that is one file, whose public types need not have its name. */
    static SourceText singleFile(Path file, String text) {
        return new SourceText(file, text, true);
    }

    /**
     * Reads a source.
     *
     * @throws Failure when the file is not UTF-8
     */
    public static SourceText read(Path file) {
        try {
            return of(file, Files.readString(file, StandardCharsets.UTF_8));
        } catch (MalformedInputException broken) {
            throw new Failure(file + " is not UTF-8", broken);
        } catch (IOException broken) {
            throw new Failure("cannot read " + file + ": " + broken.getMessage(), broken);
        }
    }

    public Path file() {
        return file;
    }

    public String text() {
        return text;
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
        return (isSingleFile && SourceVersion.isIdentifier(simpleName)) // not for module-info
                || super.isNameCompatible(simpleName, kind);
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }
}
