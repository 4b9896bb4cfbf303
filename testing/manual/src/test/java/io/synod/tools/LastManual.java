// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The user pages of the last release, read from the history of this checkout. */
final class LastManual
{
    /** It describes releases before that one, whose programs and commands need not work. */
    private static final String APPENDIX = "docs/reference/earlier-releases.md";

    /**
     * Something that the last release's manual shows, and that no longer works.
     *
     * @param page        the page's path from the root of the repository.
     * @param text        what the page shows.
     * @param replacement what a user must write instead.
     * @param announced   words with which the changelog names the break.
     */
    record Break(String page, String text, String replacement, String announced)
    {
    }

    private LastManual()
    {
    }

    static List<Break> breaks() throws IOException
    {
        return Files.readAllLines(ManualPage.ROOT.resolve("testing/manual/breaks.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" *\\| *", -1))
            .map(fields -> new Break(fields[0], fields[1], fields[2], fields[3])).toList();
    }

    /** The pages as a user would follow them now: with the replacement of each break. */
    static List<ManualPage> pages() throws IOException, InterruptedException
    {
        final List<ManualPage> pages = new ArrayList<>();
        final List<Break> breaks = breaks();
        for (final ManualPage page : asReleased())
        {
            String text = page.text();
            for (final Break change : breaks)
            {
                text = change.page().equals(page.name()) ? text.replace(change.text(), change.replacement()) : text;
            }
            pages.add(new ManualPage(page.name(), text));
        }
        return pages;
    }

    /** Skips the test in a checkout without that commit, such as a shallow one, except in the release gate. */
    static List<ManualPage> asReleased() throws IOException, InterruptedException
    {
        final List<String> releases = Files.readAllLines(ManualPage.ROOT.resolve("testing/soak/releases.txt"));
        final String commit = releases.get(releases.size() - 1).split(" ", -1)[1];
        assumeTrue(Boolean.getBoolean("synod.long") || git("cat-file", "-e", commit).waitFor() == 0,
            "needs the history of the checkout, back to the commit " + commit);

        final Process git = git("archive", "--format=zip", commit, "README.md", "docs");
        final List<ManualPage> pages = new ArrayList<>();
        try (ZipInputStream files = new ZipInputStream(git.getInputStream()))
        {
            for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry())
            {
                final String name = file.getName();
                if (name.endsWith(".md") && !name.startsWith("docs/internals/") && !name.equals(APPENDIX))
                {
                    pages.add(new ManualPage(name, new String(files.readAllBytes(), UTF_8)));
                }
            }
            git.getInputStream().readAllBytes();
        }
        assertEquals(0, git.waitFor(), "the exit code of git archive " + commit);
        assertTrue(pages.size() > 30, "the pages of " + commit);
        return pages;
    }

    private static Process git(final String... arguments) throws IOException
    {
        final ProcessBuilder builder = new ProcessBuilder("git");
        builder.command().addAll(List.of(arguments));
        return builder.directory(ManualPage.ROOT.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }
}
