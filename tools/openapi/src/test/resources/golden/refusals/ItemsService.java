package items;

import io.doudou.fault.Fault;
import io.doudou.service.Errors;
import io.doudou.service.Get;
import io.doudou.service.OmitNull;
import io.doudou.service.Service;
import io.doudou.service.Status;
import jakarta.validation.constraints.Size;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Items */
@Service
@OmitNull
@Errors(HttpValidationError.class)
@Status(invalid = 422)
public interface ItemsService {
    /**
     * Read Item
     *
     * @return Successful Response
     * @throws Fault 422 Validation Error
     */
    @Get("/items/{itemId}")
    Item readItem(UUID itemId, @Size(max = 50) @Nullable String q);
}
