package billing;

import io.doudou.service.JsonText;
import io.doudou.service.ValueType;

import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.PositiveOrZero;

import java.math.BigDecimal;

// region: type
@ValueType
public record Money(
        @JsonText @PositiveOrZero @Digits(integer = 12, fraction = 2) BigDecimal amount) {}
// endregion
