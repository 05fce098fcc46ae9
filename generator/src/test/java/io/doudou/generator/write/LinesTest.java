package io.doudou.generator.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinesTest {

    /** JavaPoet breaks after the parenthesis when type and method have very long names. */
    @Test
    void aDeclarationWithNamesOfAnyLengthIsBrokenBehindItsBracket() {
        var type = "CancelKnowledgeBaseIndexingJobInputPublic";
        var start = "        private static " + type + " read" + type + "(";
        var broken = Lines.broken(start + "\n                JsonReader in) {\n        }\n");
        assertThat(broken).isEqualTo(start + "\n                JsonReader in) {}\n");
    }
}
