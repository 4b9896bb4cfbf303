// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class TagRulesTest
{
    private static int findings(final String name, final String tag, final String code)
    {
        // The rule would otherwise find these examples in this file.
        final String text = "@Tag(\"" + tag + "\")\nclass " + name + " { " + code.replace("_", ".") + " }";
        return TagRules.check(SourceFile.of("node/src/test/java/" + name + ".java", text)).size();
    }

    @ParameterizedTest
    @CsvSource({
        "SomeMutantTest, mutants-log, f()",
        "ReleasedSomeTest, releases, f()",
        "SomeTest, long-node, LongForm_percent()",
        "SomeTest, long-node, getBoolean(\"synod_long\")",
        "SomeTest, manual, read(\"page_md\")"})
    void asksForTheStepThatAClassNeeds(final String name, final String step, final String code)
    {
        assertEquals(1, findings(name, "slow", code));
        assertEquals(0, findings(name, step, code));
    }
}
