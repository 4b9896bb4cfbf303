// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Links in the manual, and names of its pages elsewhere, resolve: in the repository and in the packages. */
@Tag("manual")
@Tag("once")
final class MarkdownLinksTest
{
    private static final Path ROOT = SourceTree.root();
    private static final List<SourceFile> FILES = SourceTree.read(ROOT);
    private static final MarkdownLinks LINKS = new MarkdownLinks(FILES);

    private static void assertNone(final Stream<List<Finding>> findings)
    {
        assertEquals("", findings.flatMap(List::stream).map(Finding::toString).collect(Collectors.joining("\n")));
    }

    private static List<Integer> linesOf(final List<Finding> findings)
    {
        return findings.stream().map(Finding::line).toList();
    }

    @Test
    void everyRelativeLinkResolves()
    {
        assertNone(FILES.stream().filter(MarkdownLinks::isPage)
            .map(page -> LINKS.brokenLinks(page, path -> Files.exists(ROOT.resolve(path)))));
    }

    @Test
    void thePackagedPagesLinkOnlyToPackagedFiles() throws IOException
    {
        final Matcher includes = Pattern.compile("<fileset dir=\"\\.\\./\\.\\.\" includes=\"([^\"]*)\"")
            .matcher(Files.readString(ROOT.resolve("dist/packages/pom.xml")));
        assertTrue(includes.find(), "dist/packages/pom.xml copies nothing from the root");
        final PathMatcher glob = FileSystems.getDefault().getPathMatcher("glob:{" + includes.group(1) + "}");
        final Predicate<String> isPackaged = path -> glob.matches(Path.of(path));

        assertTrue(isPackaged.test("README.md"), "the table of contents is not packaged");
        assertNone(FILES.stream().filter(file -> MarkdownLinks.isPage(file) && isPackaged.test(file.path()))
            .map(page -> LINKS.brokenLinks(page, isPackaged)));
    }

    @Test
    void everyPageThatSourcesScriptsAndPackagesNameExists() throws IOException
    {
        final String manPage = "dist/packages/src/synod.1";
        final SourceFile man = SourceFile.of(manPage, Files.readString(ROOT.resolve(manPage)));
        assertNone(Stream.concat(FILES.stream(), Stream.of(man))
            .filter(file -> !MarkdownLinks.isPage(file) && !file.isTest()).map(LINKS::brokenNames));
    }

    @Test
    void missingFilesAndHeadingsAreFound()
    {
        final SourceFile other =
            SourceFile.of("docs/b.md", "# Ports, `UDP` and more\n# Twice\n# Twice\n```\n# code\n```");
        final SourceFile page = SourceFile.of("docs/in/a.md", """
            # Top
            [a](../b.md#ports-udp-and-more) [b](../b.md#twice-1) [c](#top) [d](https://localhost/x) `[e](no.md)`
            [wrong directory](b.md)
            [no such heading](../b.md#code)
            [nor here](#twice)
            ![no image](a.png)
            """);
        final MarkdownLinks links = new MarkdownLinks(List.of(page, other));

        assertEquals(
            List.of(3, 4, 5, 6), linesOf(links.brokenLinks(page, List.of(page.path(), other.path())::contains)));
        assertEquals(List.of(2, 3), linesOf(links.brokenNames(SourceFile.of(
            "script", "docs/b.md#twice, a.md and /usr/share/synod/docs/in/a.md\ndocs/a.md\nb.md#top"))));
    }
}
