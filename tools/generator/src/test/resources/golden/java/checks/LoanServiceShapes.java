package checks;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link LoanService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class LoanServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private LoanServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("checks").fromJava();
        shapes.record("Loan")
                .field("books", Cardinality.MANY, FieldKind.STRING)
                .field("remark", Cardinality.ONE, FieldKind.STRING)
                .field("reader", Cardinality.ONE, FieldKind.STRING)
                .field("from", Cardinality.ONE, FieldKind.INT32)
                .field("to", Cardinality.ONE, FieldKind.INT32);
        shapes.value("Int").field("value", Cardinality.ONE, FieldKind.INT32);
        shapes.record("BookRequest")
                .field("isbn", Cardinality.ONE, FieldKind.STRING)
                .field("copies", Cardinality.ONE, FieldKind.INT32);
        shapes.value("String").field("value", Cardinality.ONE, FieldKind.STRING);
        shapes.procedure("LoanService.PostLoan", "Loan", "Int");
        shapes.procedure("LoanService.Book", "BookRequest", "String");
        return shapes.build();
    }
}
