// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps the releases before the last one out of everything but the readers of stored data, and their tests. */
final class ReleaseRules
{
    /** Its table of formats has a row for each release, in order. */
    static final String FORMATS = "docs/reference/releases.md";
    /** Its last line starts with the last release. */
    static final String LAST_RELEASE = "testing/soak/releases.txt";

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+\\.\\d+\\.\\d+) \\| (`|tag |in development).*");
    private static final Pattern MAY_NAME_THEM = Pattern.compile(
        "^CHANGELOG\\.md$|/oldformats/|/src/test/(java/.*/Released[A-Z]|resources/released)|package-lock\\.json$");
    /** Lines with the version of another product, or with a text that key files or golden frames contain. */
    private static final Pattern OTHER_VERSION =
        Pattern.compile("[Vv]ersion[>\"]|Bufstream|grants-need-release-|-SNAPSHOT\\+");

    private ReleaseRules()
    {
    }

    static List<Finding> check(final List<SourceFile> files)
    {
        final List<String> old = oldReleases(files);
        // Neither a part of an IP address, nor of the name of a file with stored data.
        final Pattern mention = Pattern.compile(
            old.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?<![\\d.])(", ")(?!\\.?\\w)")));
        return files.stream()
            .filter(file -> old.stream().anyMatch(file.text()::contains) && !MAY_NAME_THEM.matcher(file.path()).find())
            .flatMap(file -> check(file, mention).stream())
            .toList();
    }

    private static List<Finding> check(final SourceFile file, final Pattern mention)
    {
        final List<String> lines = file.text().lines().toList();
        return file.findAll(file.text(), mention, "a release before the last one",
            "name the format, or delete what only that release's programs need").stream()
            .filter(finding -> !isExempt(file, lines.get(finding.line() - 1)))
            .toList();
    }

    private static boolean isExempt(final SourceFile file, final String line)
    {
        return OTHER_VERSION.matcher(line).find() || (file.path().equals(FORMATS) && ROW.matcher(line).matches());
    }

    private static List<String> oldReleases(final List<SourceFile> files)
    {
        final List<String> lines = textOf(files, LAST_RELEASE).lines().toList();
        final String last = lines.get(lines.size() - 1).split(" ", 2)[0];
        final List<String> all = ROW.matcher(textOf(files, FORMATS)).results().map(row -> row.group(1)).toList();
        if (!all.contains(last))
        {
            throw new IllegalStateException("the table in " + FORMATS + " lacks the last release, " + last);
        }
        return all.subList(0, all.indexOf(last));
    }

    private static String textOf(final List<SourceFile> files, final String path)
    {
        return files.stream().filter(file -> file.path().equals(path)).findFirst().orElseThrow().text();
    }
}
