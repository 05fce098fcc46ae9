package io.doudou.data.library;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract on an embedded database. */
@ParameterizedClass
@EnumSource(names = "H2")
@Tag("thorough")
class CommitRuleTest extends CommitRuleContract {}
