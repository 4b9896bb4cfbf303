// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class ReleaseRulesTest
{
    private static final String CODE = "node/src/main/java/io/synod/member/Some.java";
    private static final String TABLE = "| 7.0.0 | `a` | 1 |\n| 7.1.0 | `b` | 2 |\n| 8.0.0 | in development | 3 |\n";

    private static List<String> places(final String page, final String path, final String text)
    {
        return ReleaseRules.check(List.of(SourceFile.of(ReleaseRules.FORMATS, page),
            SourceFile.of(ReleaseRules.LAST_RELEASE, "# The releases\n7.1.0 b\n"), SourceFile.of(path, text)))
            .stream().map(finding -> finding.path() + ":" + finding.line()).toList();
    }

    @Test
    void catchesOnlyReleasesBeforeTheLastOne()
    {
        assertEquals(List.of(CODE + ":2", CODE + ":3"),
            places(TABLE, CODE, "// 7.1.0 and 8.0.0\n// As in 7.0.0.\nString tag = \"v7.0.0\";"));
    }

    @Test
    void catchesAMentionBelowTheTableOfFormats()
    {
        assertEquals(List.of(ReleaseRules.FORMATS + ":4"), places(TABLE + "| 7.0.0 | A limit. |\n", CODE, ""));
    }

    @Test
    void allowsTheReadersOfStoredDataAndTheirTests()
    {
        for (final String path : List.of("node/src/main/java/io/synod/oldformats/Some.java",
            "node/src/test/java/io/synod/ReleasedDataTest.java", "node/src/test/resources/released/data.txt"))
        {
            assertEquals(List.of(), places(TABLE, path, "// 7.0.0"), path);
        }
    }

    @Test
    void allowsAddressesFileNamesAndTheVersionsOfLibraries()
    {
        assertEquals(List.of(), places(TABLE, CODE, "127.0.0.1 7.0.0.1 logs-7.0.0.zip\n<version>7.0.0</version>"));
    }
}
