package items;

import io.doudou.fault.ErrorBody;
import io.doudou.fault.Fault;
import io.doudou.service.OmitNull;
import java.util.List;
import org.jspecify.annotations.Nullable;

@OmitNull
public record HttpValidationError(@Nullable List<ValidationError> detail) implements ErrorBody {
    /** Converts a fault to the error that the document describes. */
    public static HttpValidationError of(Fault fault, String path) {
        return new HttpValidationError(
                fault.reasons().stream()
                        .map(each -> new ValidationError(
                                List.of(each.name()),
                                each.detail(),
                                fault.code()))
                        .toList());
    }
}
