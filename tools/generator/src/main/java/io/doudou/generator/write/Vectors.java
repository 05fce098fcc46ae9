package io.doudou.generator.write;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;

/** Lists of plain floating-point numbers, which codecs read and write as a whole. */
final class Vectors {

    private Vectors() {}

    static boolean isVector(Type.ListOf list) {
        var element = list.element();
        return !element.nullable()
                && !element.isChecked()
                && element.type() instanceof Type.Scalar scalar
                && !scalar.quoted()
                && !scalar.isWrapped()
                && (scalar.kind() == ScalarKind.FLOAT || scalar.kind() == ScalarKind.DOUBLE);
    }

    /** The method of the reader and of the writer. */
    static String method(Type.ListOf vector) {
        return vector.element().type().is(ScalarKind.FLOAT) ? "floats" : "doubles";
    }
}
