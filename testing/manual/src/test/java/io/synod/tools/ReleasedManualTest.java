// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * What follows the manual of the last release still works: its programs, commands, options and metrics. The only
 * exceptions are in {@code breaks.txt}. {@code -Dsynod.page=TEXT} selects the pages whose programs run.
 */
@Tag("slow")
@Tag("once")
@Tag("releases")
final class ReleasedManualTest
{
    /** The first column of a table. The tables of today's page are generated from the parsers' declarations. */
    private static final Pattern OPTION = Pattern.compile("(?m)^\\| `([a-z][\\w.]*)` \\|");
    private static final Pattern METRIC = Pattern.compile("\\b(synod_[a-z_]*[a-z])\\b");
    private static final String OPTIONS_PAGE = "docs/reference/options.md";

    @TempDir
    private Path classes;

    @Test
    void theProgramsCompile() throws Exception
    {
        try (PagePrograms programs = new PagePrograms(LastManual.pages(), classes))
        {
            assertFalse(programs.pages().isEmpty());
        }
    }

    @TestFactory
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    Stream<DynamicTest> theProgramsOfEachPagePrintWhatItShows() throws Exception
    {
        // The README's program starts a member on a fixed port.
        final PagePrograms programs = new PagePrograms(LastManual.pages().stream().filter(page ->
            page.name().startsWith("docs/") && page.name().contains(System.getProperty("synod.page", ""))).toList(),
            classes);
        return programs.pages().stream().map(page -> DynamicTest.dynamicTest(page.name(), () -> programs.run(page)))
            .onClose(programs::close);
    }

    @Test
    void theCommandsAreParsed() throws Exception
    {
        final List<ManualPage> pages = LastManual.pages();

        assertEquals(List.of(), ManualSyntaxTest.errors(
            pages.stream().flatMap(page -> page.shellBlocks().stream()).flatMap(List::stream), CommandParsers::parse));
        assertEquals(List.of(), ManualSyntaxTest.errors(
            pages.stream().flatMap(page -> page.mentions().stream()), CommandParsers::findUnknownName));
    }

    @Test
    void theOptionsExist() throws Exception
    {
        assertNoneIsGone(OPTION, LastManual.pages().stream().filter(page -> page.name().equals(OPTIONS_PAGE)),
            ManualPage.all().stream().filter(page -> page.name().equals(OPTIONS_PAGE)));
    }

    @Test
    void theMetricsAreStillInTheManual() throws Exception
    {
        assertNoneIsGone(METRIC, LastManual.pages().stream(), ManualPage.all().stream());
    }

    private static void assertNoneIsGone(
        final Pattern name, final Stream<ManualPage> released, final Stream<ManualPage> current)
    {
        final Set<String> gone = find(name, released);
        assertTrue(gone.size() > 20, gone::toString);
        gone.removeAll(find(name, current));
        assertEquals(Set.of(), gone);
    }

    private static Set<String> find(final Pattern name, final Stream<ManualPage> pages)
    {
        return pages.flatMap(page -> name.matcher(page.text()).results()).map(found -> found.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void eachBreakIsInThatManualAndInTheChangelog() throws Exception
    {
        final List<ManualPage> pages = LastManual.asReleased();
        final String changes = newestChanges();
        for (final LastManual.Break change : LastManual.breaks())
        {
            assertTrue(pages.stream().filter(page -> page.name().equals(change.page()))
                .anyMatch(page -> page.text().contains(change.text())),
                "remove this from breaks.txt: " + change);
            assertTrue(changes.contains(change.announced()), "the changelog does not name " + change);
        }
    }

    /** The first section of the changelog, on one line. */
    private static String newestChanges() throws IOException
    {
        return Files.readString(ManualPage.ROOT.resolve("CHANGELOG.md")).split("(?m)^## ", -1)[1]
            .replaceAll("\\s+", " ");
    }
}
