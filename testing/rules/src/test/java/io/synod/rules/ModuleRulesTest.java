// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ModuleRulesTest
{
    private static final String DESCRIPTOR = """
        module io.synod.low
        {
            exports io.synod.low;
            exports io.synod.inner to io.synod.high;
            provides io.synod.Kind with io.synod.low.Low.Nested;
        }
        """;

    private static List<String> brokenRules(final String descriptor)
    {
        return ModuleRules.check(List.of(
            SourceFile.of("low/pom.xml", "<synod.moduleName>io.synod.low< <synod.publicSources>io/synod/low/*.java<"),
            SourceFile.of("low/src/main/java/module-info.java", descriptor),
            SourceFile.of("low/src/main/java/io/synod/low/Low.java", "package io.synod.low;"),
            SourceFile.of("low/src/main/java/io/synod/inner/Inner.java", "package io.synod.inner;"),
            SourceFile.of("low/src/main/resources/META-INF/services/io.synod.Kind", "io.synod.low.Low$Nested\n"),
            SourceFile.of("high/pom.xml", "<synod.moduleName>io.synod.high<"),
            SourceFile.of("high/src/main/java/io/synod/high/High.java",
                "package io.synod.high; import io.synod.inner.Inner; import io.synod.low.Low;")))
            .stream().map(Finding::rule).toList();
    }

    @Test
    void acceptsADescriptorThatMatchesTheSources()
    {
        assertEquals(List.of(), brokenRules(DESCRIPTOR));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "module io.synod.low   | module other             | missing: module io.synod.low",
        "exports io.synod.low; | ''                       | missing: exports io.synod.low",
        "exports io.synod.low; | exports io.synod.low to a; | missing: exports io.synod.low",
        "provides              | exports io.synod.inner; provides | not wanted: exports io.synod.inner",
        "to io.synod.high      | to other                 | missing: exports io.synod.inner to io.synod.high",
        "to io.synod.high      | to io.synod.high, other  | not wanted: exports io.synod.inner to other",
        "Low.Nested            | Other | missing: provides io.synod.Kind with io.synod.low.Low.Nested",
    })
    void reportsADescriptorThatDiffers(final String text, final String replacement, final String rule)
    {
        assertEquals(rule, brokenRules(DESCRIPTOR.replace(text, replacement)).get(0));
    }
}
