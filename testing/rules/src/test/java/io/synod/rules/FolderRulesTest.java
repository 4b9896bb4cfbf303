// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class FolderRulesTest
{
    private static SourceFile file(final String sources, final String name, final String code)
    {
        return SourceFile.of(
            sources + "/java/io/synod/" + name + "/Some.java", "package io.synod." + name + ";\n" + code);
    }

    private static List<String> rules(final SourceFile... files)
    {
        return FolderRules.check(List.of(files)).stream().map(Finding::rule).toList();
    }

    @Test
    void catchesOnlyMainCodeThatImportsFromAFolderAboveIt()
    {
        assertEquals(List.of("tools imports from testing, which builds on it: io.synod.kit"), rules(
            file("tools/src/main", "tools", "import io.synod.kit.Some;"),
            file("tools/src/test", "tools", "import io.synod.kit.Some;"),
            file("testing/kit/src/main", "kit", "import io.synod.tools.Some; import io.synod.soak.Some;"),
            file("testing/soak/src/main", "soak", "")));
    }

    @Test
    void catchesAFolderThatHasNoPlaceInTheOrder()
    {
        assertEquals(List.of("main code in an unknown folder: extras"), rules(file("extras/src/main", "extras", "")));
    }
}
