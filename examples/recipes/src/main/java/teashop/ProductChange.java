package teashop;

import io.doudou.service.Change;
import io.doudou.service.NoOtherMembers;

import java.math.BigDecimal;

// region: record
/** The parts of a product that a request changes. */
@NoOtherMembers
public record ProductChange(Change<String> name, Change<BigDecimal> price) {}
// endregion
