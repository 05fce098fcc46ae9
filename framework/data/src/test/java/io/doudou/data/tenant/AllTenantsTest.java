package io.doudou.data.tenant;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract on the embedded databases. */
@ParameterizedClass
@EnumSource(names = {"H2", "SQLITE"})
class AllTenantsTest extends AllTenantsContract {}
