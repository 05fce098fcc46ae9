package io.doudou.data.inbox;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
@ParameterizedClass
@EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
class OwnTermsServerTest extends OwnTermsContract {}
