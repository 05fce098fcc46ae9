package io.doudou.data.own;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract on H2. */
@ParameterizedClass
@EnumSource(names = "H2")
class CalculationsTest extends CalculationsContract {}
