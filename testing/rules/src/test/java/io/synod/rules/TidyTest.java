// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** The house rules, held against the whole repository. What they are, and that each can fail: HouseRulesTest. */
@Tag("manual")
@Tag("once")
class TidyTest
{
    private static final List<SourceFile> FILES = SourceTree.read(SourceTree.root());

    @Test
    void keepsTheHouseRules()
    {
        final List<Finding> findings = new ArrayList<>();
        FILES.forEach(file -> findings.addAll(HouseRules.check(file)));
        FILES.forEach(file -> findings.addAll(AeronRules.check(file)));
        FILES.forEach(file -> findings.addAll(SystemRules.check(file)));
        FILES.forEach(file -> findings.addAll(EnvironmentRules.check(file)));
        FILES.forEach(file -> findings.addAll(TagRules.check(file)));
        findings.addAll(PackageRules.check(FILES));
        findings.addAll(FolderRules.check(FILES));
        findings.addAll(ModuleRules.check(FILES));
        findings.addAll(ReleaseRules.check(FILES));

        if (!findings.isEmpty())
        {
            fail(findings.stream().map(Finding::toString)
                .collect(Collectors.joining("\n", findings.size() + " house rules broken:\n", "")));
        }
    }

    @Test
    void readsTheWholeRepository()
    {
        assertTrue(FILES.stream().anyMatch(SourceFile::isCoreMain), "no file of the core was read");
        assertTrue(FILES.stream().filter(SourceFile::isMain).filter(LayerRules::isAboveLog)
            .anyMatch(file -> file.packageName().equals("io.synod.store")), "no library counts as above the log");
        assertTrue(FILES.stream().anyMatch(SourceFile::isTest), "no test was read");
        assertTrue(FILES.stream().anyMatch(file -> file.path().equals("mvnw")), "no script was read");
    }
}
