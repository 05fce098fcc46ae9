package io.doudou.data.tenant;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract on the servers. */
@Tag("system")
@ParameterizedClass
@EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
class AllTenantsServerTest extends AllTenantsContract {}
