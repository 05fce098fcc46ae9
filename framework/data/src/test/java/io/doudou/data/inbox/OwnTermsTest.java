package io.doudou.data.inbox;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(names = {"H2", "SQLITE"})
class OwnTermsTest extends OwnTermsContract {}
