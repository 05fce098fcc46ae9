package billing;

import io.doudou.service.ValueConverter;

import java.time.Period;

// region: converter
public final class Periods implements ValueConverter<Period, String> {

    @Override
    public String toValue(Period period) {
        return period.toString();
    }

    @Override
    public Period fromValue(String text) {
        return Period.parse(text);
    }
}
// endregion
