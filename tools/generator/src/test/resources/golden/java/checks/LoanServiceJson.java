package checks;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.http.CustomConstraint;
import io.doudou.http.Validators;
import jakarta.validation.ConstraintValidatorContext;
import java.util.List;
import java.util.Map;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link LoanService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class LoanServiceJson {

    static final JsonCodec<Integer> INT = JsonCodec.of(JsonReader::intValue, JsonWriter::value);

    static final JsonCodec<LoanService.Loan> LOAN =
            JsonCodec.of(LoanServiceJson::readLoan, LoanServiceJson::writeLoan);

    static final JsonCodec<String> STRING = JsonCodec.of(JsonReader::string, JsonWriter::value);

    private static final JsonFields LOAN_FIELDS =
            JsonFields.none()
                    .required("books")
                    .required("remark")
                    .required("reader")
                    .required("from")
                    .required("to");

    private static final Orderly ANNOTATION = Validators.annotation(Orderly.class, Map.ofEntries());

    private static final CustomConstraint<ConstraintValidatorContext> CONSTRAINT =
            new CustomConstraint<>(ConstraintValidatorContext.class, ANNOTATION);

    private static final Orderly.Check CHECK =
            Validators.initialized(new Orderly.Check(), each -> each.initialize(ANNOTATION));

    private static final Isbn ANNOTATION_2 =
            Validators.annotation(Isbn.class, Map.ofEntries(Map.entry("digits", 10)));

    private static final CustomConstraint<ConstraintValidatorContext> CONSTRAINT_2 =
            new CustomConstraint<>(ConstraintValidatorContext.class, ANNOTATION_2);

    private static final Isbn.Check CHECK_2 =
            Validators.initialized(new Isbn.Check(), each -> each.initialize(ANNOTATION_2));

    private LoanServiceJson() {}

    private static String readCheckedString(JsonReader in) {
        String value = in.string();
        in.validate(value, CONSTRAINT_2.problems(CHECK_2::isValid, "must have 10 digits"));
        return value;
    }

    private static LoanService.Loan readLoan(JsonReader in) {
        List<String> books = null;
        String remark = null;
        String reader = null;
        int from = 0;
        int to = 0;
        var object = in.object(LOAN_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> books = in.list(LoanServiceJson::readCheckedString);
                case 1 -> {
                    remark = in.string();
                    in.check(
                            remark.codePointCount(0, remark.length()) <= 5,
                            "{loan.remark;min=0;max=5|must have at most 5 characters}");
                }
                case 2 -> {
                    reader = in.string();
                    in.check(!reader.isBlank(), "must not be blank");
                    in.check(
                            reader.codePointCount(0, reader.length()) <= 20,
                            "must have at most 20 characters");
                }
                case 3 -> from = in.intValue();
                case 4 -> to = in.intValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        var made = new LoanService.Loan(books, remark, reader, from, to);
        in.validate(made, CONSTRAINT.problems(CHECK::isValid, "must end after it begins"));
        in.check(made.librarian() != null, "librarian must not be null");
        return made;
    }

    private static void writeLoan(JsonWriter out, LoanService.Loan value) {
        out.beginObject();
        out.name(LOAN_FIELDS, 0);
        out.list(value.books(), JsonWriter::value);
        out.name(LOAN_FIELDS, 1);
        out.value(value.remark());
        out.name(LOAN_FIELDS, 2);
        out.value(value.reader());
        out.name(LOAN_FIELDS, 3);
        out.value(value.from());
        out.name(LOAN_FIELDS, 4);
        out.value(value.to());
        out.endObject();
    }
}
