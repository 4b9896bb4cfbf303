// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds references to pages, and to headings in them, that do not exist. */
final class MarkdownLinks
{
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\\n]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*)$");
    /** A link or image whose target has no scheme. */
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern NAME = Pattern.compile("([\\w./-]*\\w\\.md)\\b(?:#([\\w-]+))?");
    /** Benchmarks write this file; it is not a page of the repository. */
    private static final String GENERATED = "report.md";

    private final Map<String, Set<String>> anchorsOfPages = new HashMap<>();

    MarkdownLinks(final List<SourceFile> files)
    {
        files.stream().filter(MarkdownLinks::isPage).forEach(page -> anchorsOfPages.put(page.path(), anchorsOf(page)));
    }

    static boolean isPage(final SourceFile file)
    {
        return file.path().endsWith(".md");
    }

    /**
     * Checks the relative links of a page.
     *
     * @param exists whether there is a file at a path from the root of the repository
     */
    List<Finding> brokenLinks(final SourceFile page, final Predicate<String> exists)
    {
        final List<Finding> findings = new ArrayList<>();
        for (final MatchResult link : LINK.matcher(blank(CODE_SPAN, blank(CODE_BLOCK, page.text()))).results().toList())
        {
            final String target = link.group(1).isEmpty() ?
                page.path() : Path.of(page.path()).resolveSibling(link.group(1)).normalize().toString();
            if (!exists.test(target))
            {
                findings.add(new Finding(page.path(), page.lineOf(link.start()), "a link to " + target,
                    "link to a file that exists and, from the manual, is packaged with it"));
            }
            else if (!hasAnchor(target, link.group(2)))
            {
                findings.add(new Finding(page.path(), page.lineOf(link.start()),
                    "a link to #" + link.group(2) + " in " + target, "link to a heading of that page"));
            }
        }
        return findings;
    }

    /** Checks the pages that a source file, script or package file names, by the end of their path. */
    List<Finding> brokenNames(final SourceFile file)
    {
        // The pattern is slow, and few files name a page.
        if (!file.text().contains(".md"))
        {
            return List.of();
        }
        final List<Finding> findings = new ArrayList<>();
        for (final MatchResult found : NAME.matcher(file.text()).results().toList())
        {
            final String name = "/" + found.group(1).replaceFirst("^(/usr/share/synod/|[./]+)", "");
            final boolean exists = name.endsWith(GENERATED) || anchorsOfPages.keySet().stream()
                .anyMatch(page -> ("/" + page).endsWith(name) && hasAnchor(page, found.group(2)));
            if (!exists)
            {
                findings.add(new Finding(
                    file.path(), file.lineOf(found.start()), "names " + found.group(), "name a page that exists"));
            }
        }
        return findings;
    }

    private boolean hasAnchor(final String page, final String anchor)
    {
        return anchor == null || anchorsOfPages.getOrDefault(page, Set.of()).contains(anchor);
    }

    /** The anchors that GitHub derives from the headings. */
    private static Set<String> anchorsOf(final SourceFile page)
    {
        final Set<String> anchors = new HashSet<>();
        for (final MatchResult heading : HEADING.matcher(blank(CODE_BLOCK, page.text())).results().toList())
        {
            final String anchor = heading.group(1).strip().toLowerCase(Locale.ROOT)
                .replaceAll("]\\([^)]*\\)|[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
            int repeats = 0;
            while (!anchors.add(repeats == 0 ? anchor : anchor + "-" + repeats))
            {
                repeats++;
            }
        }
        return anchors;
    }

    /** Replaces matches with spaces, so that offsets stay valid. */
    private static String blank(final Pattern pattern, final String text)
    {
        return pattern.matcher(text).replaceAll(found -> " ".repeat(found.group().length()));
    }
}
