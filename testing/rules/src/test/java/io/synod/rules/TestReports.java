// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads Surefire's reports after a build. It uses only the JDK, because the build runs it as a source file:
 * <ul>
 * <li>{@code slow ROOT SINCE} names the classes that took too long for the quick tier;</li>
 * <li>{@code skipped ROOT SINCE [TESTS]} names the tests that lacked a program or a permission, and the classes in
 * TESTS, a value of {@code -Dtest}, that ran nothing. It exits with 1 if there are any. Such tests' assumptions have a
 * message that begins with "needs".</li>
 * </ul>
 * SINCE is the start of the build, such as 2026-01-01T00:00:00Z: older reports are ignored.
 */
public final class TestReports
{
    /** Well above the 3 s from which a class is tagged, so that a busy machine names few classes. */
    private static final int SLOW_SECONDS = 8;
    /** Of {@code libraries/state-machines/examples/rocksdb/target/surefire-reports/TEST-Name.xml}. */
    private static final int MAX_DEPTH = 7;
    private static final Pattern SUITE = Pattern.compile("<testsuite [^>]*\\bname=\"([^\"]+)\" time=\"([0-9.]+)\"");
    private static final Pattern NEED =
        Pattern.compile("<skipped[^\\n]*?Assumption failed: (needs [^\\n\"]*?)(?:]]>|[\\n\"])");

    private TestReports()
    {
    }

    public static void main(final String[] args) throws IOException
    {
        final List<String> reports = read(Path.of(args[1]), Instant.parse(args[2]));
        final boolean isSlow = "slow".equals(args[0]);
        final List<String> findings = isSlow ? slowClasses(reports) :
            Stream.concat(unmetNeeds(reports).stream(), notRun(reports, args.length > 3 ? args[3] : "").stream())
                .toList();
        findings.forEach(System.out::println);
        System.exit(isSlow || findings.isEmpty() ? 0 : 1);
    }

    static List<String> read(final Path root, final Instant since) throws IOException
    {
        final List<String> reports = new ArrayList<>();
        try (Stream<Path> files = Files.find(root, MAX_DEPTH, (file, attributes) ->
            file.toString().matches(".*surefire-reports.TEST-.*\\.xml") &&
            !attributes.lastModifiedTime().toInstant().isBefore(since)))
        {
            for (final Path file : files.sorted().toList())
            {
                reports.add(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
        return reports;
    }

    static List<String> slowClasses(final List<String> reports)
    {
        return reports.stream().map(TestReports::suite)
            .filter(suite -> Double.parseDouble(suite.group(2)) > SLOW_SECONDS)
            .map(suite -> suite.group(1) + " took " + suite.group(2) + " s, over the quick tier's " + SLOW_SECONDS +
                " s: make it faster, or add @Tag(\"slow\")")
            .toList();
    }

    static List<String> unmetNeeds(final List<String> reports)
    {
        return reports.stream()
            .flatMap(report -> NEED.matcher(report).results()
                .map(need -> suite(report).group(1) + " was skipped: it " + need.group(1)))
            .distinct().toList();
    }

    /** Checks each name or pattern in a value of {@code -Dtest}. At least one of its tests must not be skipped. */
    static List<String> notRun(final List<String> reports, final String named)
    {
        final List<String> run = reports.stream().filter(report -> count(report, "tests") > count(report, "skipped"))
            .map(report -> suite(report).group(1).replaceAll(".*\\.|\\$.*", "")).toList();
        return Stream.of(named.split(",")).filter(name -> !name.isEmpty() && !name.startsWith("!"))
            .filter(name -> run.stream().noneMatch(
                Pattern.compile(name.replaceAll("#.*", "").replace("*", ".*")).asMatchPredicate()))
            .map(name -> name + " was named, but ran no test: it does not exist, is excluded, or skipped itself")
            .toList();
    }

    private static int count(final String report, final String attribute)
    {
        final Matcher count = Pattern.compile("<testsuite [^>]*\\b" + attribute + "=\"([0-9]+)\"").matcher(report);
        return count.find() ? Integer.parseInt(count.group(1)) : 0;
    }

    private static Matcher suite(final String report)
    {
        final Matcher suite = SUITE.matcher(report);
        if (!suite.find())
        {
            throw new IllegalStateException("a report has no test suite with a name and a time: " +
                report.lines().limit(2).toList());
        }
        return suite;
    }
}
