package io.doudou.cli.project;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.RuntimeInvisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeInvisibleParameterAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeInvisibleTypeAnnotationsAttribute;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import javax.tools.ForwardingJavaFileManager;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;

/**
 * A file manager that hides the code of jOOQ's methods, and their annotations for IDEs. There are
 * thousands, and for each the compiler would read the class of the annotated type, in every
 * compilation. Not thread-safe.
 */
final class JooqClasses extends ForwardingJavaFileManager<JavaFileManager> {

    private static final ClassTransform LEAN =
            ClassTransform.transformingMethods(MethodTransform.dropping(JooqClasses::isUnneeded));

    private final Map<URI, byte[]> contents = new HashMap<>();

    JooqClasses(JavaFileManager disk) {
        super(disk);
    }

    private static boolean isUnneeded(MethodElement element) {
        return element instanceof CodeModel
                || element instanceof RuntimeInvisibleAnnotationsAttribute
                || element instanceof RuntimeInvisibleParameterAnnotationsAttribute
                || element instanceof RuntimeInvisibleTypeAnnotationsAttribute;
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse)
            throws IOException {
        var files = super.list(location, name, kinds, recurse);
        if (location != StandardLocation.CLASS_PATH
                || !(name.equals("org.jooq") || name.equals("org.jooq.impl"))) {
            return files;
        }
        var lean = new ArrayList<JavaFileObject>();
        for (var file : files) {
            lean.add(file.getKind() == JavaFileObject.Kind.CLASS ? new LeanClass(file) : file);
        }
        return lean;
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return super.inferBinaryName(
                location, file instanceof LeanClass lean ? lean.whole() : file);
    }

    private final class LeanClass extends ForwardingJavaFileObject<JavaFileObject> {

        LeanClass(JavaFileObject whole) {
            super(whole);
        }

        JavaFileObject whole() {
            return fileObject;
        }

        @Override
        public InputStream openInputStream() throws IOException {
            var content = contents.get(toUri());
            if (content == null) {
                try (var in = super.openInputStream()) {
                    var format = ClassFile.of();
                    content = format.transformClass(format.parse(in.readAllBytes()), LEAN);
                }
                contents.put(toUri(), content);
            }
            return new ByteArrayInputStream(content);
        }
    }
}
