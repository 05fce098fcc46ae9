package io.doudou.data.own;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract on the embedded databases. */
@ParameterizedClass
@EnumSource(names = {"H2", "SQLITE"})
class ComputedValuesTest extends ComputedValuesContract {}
