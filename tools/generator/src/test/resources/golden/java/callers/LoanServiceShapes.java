package callers;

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
        var shapes = ServiceShapes.of("callers").fromJava();
        shapes.record("DeleteLoanRequest").field("book", Cardinality.ONE, FieldKind.INT64);
        shapes.record("Empty");
        shapes.record("PostLoanRequest").field("book", Cardinality.ONE, FieldKind.INT64);
        shapes.record("GetCountRequest");
        shapes.value("Long").field("value", Cardinality.ONE, FieldKind.INT64);
        shapes.record("GetFeesRequest");
        shapes.record("DeleteAllRequest");
        shapes.record("GetBooksRequest");
        shapes.value("String").field("value", Cardinality.ONE, FieldKind.STRING);
        shapes.procedure("LoanService.DeleteLoan", "DeleteLoanRequest", "Empty");
        shapes.procedure("LoanService.PostLoan", "PostLoanRequest", "Empty");
        shapes.procedure("LoanService.GetCount", "GetCountRequest", "Long");
        shapes.procedure("LoanService.GetFees", "GetFeesRequest", "Long");
        shapes.procedure("LoanService.DeleteAll", "DeleteAllRequest", "Empty");
        shapes.procedure("LoanService.GetBooks", "GetBooksRequest", "String");
        return shapes.build();
    }
}
