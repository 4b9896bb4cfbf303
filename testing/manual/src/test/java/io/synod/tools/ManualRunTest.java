// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs the shell blocks of the manual as printed, with real members. {@code -Dsynod.page=TEXT} selects pages, and
 * {@code -Dsynod.pageTurn=N} every third one, starting at a place that depends on N.
 */
@Tag("manual")
@Tag("slow")
@Tag("once")
final class ManualRunTest
{
    private static final ExecutorService SHELLS = Executors.newFixedThreadPool(2);
    private static final Integer TURN = Integer.getInteger("synod.pageTurn");
    private static final int TURNS = 3;

    @BeforeAll
    static void needsNamespaces()
    {
        assumeTrue(PageScript.canRun(), "needs ip, etcdctl, kcat, and root or user namespaces");
    }

    @AfterAll
    static void stop()
    {
        SHELLS.shutdownNow();
    }

    @TestFactory
    List<DynamicTest> theCommandsOfEachPageWork() throws IOException
    {
        final List<ManualRule> rules = ManualRule.all();
        final List<DynamicTest> tests = new ArrayList<>();
        int selected = 0;
        for (final ManualPage page : ManualPage.all())
        {
            final PageScript script = new PageScript(page, rules);
            if (script.commands().isEmpty() || !page.name().contains(System.getProperty("synod.page", "")))
            {
                continue;
            }
            selected++;
            if (TURN == null || (selected + TURN) % TURNS == 0)
            {
                final Future<Optional<String>> failure = SHELLS.submit(script::run);
                tests.add(DynamicTest.dynamicTest(page.name(), () -> failure.get().ifPresent(text -> fail(text))));
            }
        }
        assertFalse(tests.isEmpty(), "no page has a command to run");
        return tests;
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "systemctl status synod; systemctl: command not found",
        "false && true; exit code 1",
        "./synod keys show missing.keys | cat; synod keys show: "})
    void aNewBlockThatFailsIsReported(final String command, final String expected) throws Exception
    {
        final ManualPage page = new ManualPage("new.md", "```\n" + command + "\ntrue\n```\n");
        final String failure = new PageScript(page, List.of()).run().orElseThrow();
        assertTrue(failure.contains("new.md:2") && failure.contains(expected), failure);
    }

    @Test
    void aBlockMayBeExcusedOrExpectedToFail() throws Exception
    {
        final ManualPage page = new ManualPage("new.md", "```\nssh other\nfalse\n```\n```\nfalse # no\n```\n");
        assertEquals(Optional.empty(), new PageScript(page,
            ManualRule.parse("new.md\n  excuse-block ssh => needs another machine\n  exits # no => 1")).run());
    }
}
