// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Compiles and runs the Java programs of the manual as printed, and compares their output with the page's.
 * {@code -Dsynod.page=TEXT} selects pages.
 */
@Tag("manual")
@Tag("slow")
@Tag("once")
final class ManualProgramsTest
{
    @TempDir
    private Path classes;

    @TestFactory
    Stream<DynamicTest> theProgramsOfEachPagePrintWhatItShows() throws IOException
    {
        // The README's program starts a member on a fixed port; ReadmeExampleTest runs it.
        final List<ManualPage> pages = ManualPage.all().stream().filter(page -> page.name().startsWith("docs/") &&
            page.name().contains(System.getProperty("synod.page", ""))).toList();
        assertFalse(pages.isEmpty(), "no page has this name");
        final PagePrograms programs = new PagePrograms(pages, classes);
        return programs.pages().stream().map(page -> DynamicTest.dynamicTest(page.name(), () -> programs.run(page)))
            .onClose(programs::close);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "System.out.println(41);             | text | but the page shows",
        "System.out.println(42 + \"\\n\" + 1); | text | but the page shows",
        "System.out.println(42);             | json | no text block follows",
        "throw new IllegalStateException();  | text | new.md:2 failed",
        "System.out.printline(42);           | text | new.md/New.java:3: error",
        "new java.util.Date().getYear();     | text | deprecated"})
    void aProgramThatIsWrongIsReported(final String statement, final String language, final String expected)
    {
        final AssertionError error = assertThrows(AssertionError.class, () -> run(statement, language, "42"));
        assertTrue(error.getMessage().contains(expected), error::getMessage);
    }

    @Test
    void dotsStandForTextThatVaries() throws Exception
    {
        run("System.out.println(\"at \" + System.nanoTime() + \" (ns)\");", "text", "at ... (ns)");
    }

    private void run(final String statement, final String language, final String output) throws Exception
    {
        final ManualPage page = new ManualPage("new.md", "```java\nclass New { public static void main(String[] a)\n{" +
            statement + "}}\n```\n```" + language + "\n" + output + "\n```\n");
        try (PagePrograms programs = new PagePrograms(List.of(page), classes))
        {
            programs.run(page);
        }
    }
}
