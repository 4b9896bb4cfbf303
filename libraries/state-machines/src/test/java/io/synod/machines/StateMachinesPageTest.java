// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The code on the pages about state machines is the package {@code bank} of these tests: whole files, without their
 * licence and without the parts between {@code // begin name} and {@code // end name}, which are shown separately.
 */
@Tag("manual")
class StateMachinesPageTest
{
    private static final Path PAGE = Path.of("..", "..", "docs", "programming", "state-machines.md");
    private static final Path ADVANCED = PAGE.resolveSibling("advanced-state-machines.md");
    private static final Path SIMULATION = PAGE.resolveSibling("simulation.md");
    private static final Path SOURCES = Path.of("src", "test", "java", "bank");
    private static final Pattern PART = Pattern.compile("(?ms)^ *// begin (\\w+)\n(.*?)^ *// end \\1\n");
    private static final Pattern CODE = Pattern.compile("(?ms)^```java\n(?!import )(.*?)^```$");
    /** The test tier matters only to Synod's build, so the pages leave it out. */
    private static final Pattern TIER = Pattern.compile("(?m)^(import [\\w.]+\\.Tag;|@Tag\\(.*\\))\n");
    /** Of these the page has only the parts. */
    private static final Set<String> NOT_WHOLE =
        Set.of("SeveralMachinesTest.java", "BankProgramsTest.java", "LargeTableTest.java");

    private static List<String> findAll(final Pattern pattern, final int group, final String text)
    {
        final List<String> found = new ArrayList<>();
        final Matcher matcher = pattern.matcher(text);
        while (matcher.find())
        {
            found.add(matcher.group(group));
        }
        return found;
    }

    private static Set<String> codeIn(final Path file) throws IOException
    {
        final String text = TIER.matcher(Files.readString(file)).replaceAll("");
        final Set<String> code = new TreeSet<>();
        findAll(PART, 2, text).forEach(part -> code.add(part.stripTrailing().stripIndent().strip()));
        if (!NOT_WHOLE.contains(file.getFileName().toString()))
        {
            code.add(PART.matcher(text.substring(text.indexOf("package "))).replaceAll("").strip());
        }
        return code;
    }

    @Test
    void theCodeOnThePageIsWhatIsCompiledAndRunHere() throws IOException
    {
        final Set<String> compiled = new TreeSet<>();
        try (Stream<Path> files = Files.list(SOURCES))
        {
            for (final Path file : files.toList())
            {
                compiled.addAll(codeIn(file));
            }
        }
        final String pages = Files.readString(PAGE) + Files.readString(ADVANCED) + Files.readString(SIMULATION);
        final Set<String> shown = findAll(CODE, 1, pages).stream().map(String::strip)
            .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(String.join("\n-----\n", compiled), String.join("\n-----\n", shown),
            "change both: the pages in " + PAGE.getParent() + " and " + SOURCES);
    }

    @Test
    void theProjectOnThePageHasTheVersionsOfThisBuild() throws IOException
    {
        final String page = Files.readString(PAGE.resolveSibling("services.md"));
        final String build = Files.readString(Path.of("..", "..", "pom.xml"));
        for (final String version : new String[] {
            "<revision>([^<]*)", "<junit.version>([^<]*)",
            "<artifactId>maven-surefire-plugin</artifactId>\\s*<version>([^<]*)"})
        {
            final String wanted = "<version>" + findAll(Pattern.compile(version), 1, build).get(0) + "</version>";
            assertTrue(page.contains(wanted), () -> "services.md lacks " + wanted);
        }
    }

    @Test
    void whatALargeTableNeedsIsSaidEverywhere() throws IOException
    {
        final List<String> needs = new ArrayList<>(
            findAll(Pattern.compile("<chronicle.map.version>([^<]*)"), 1,
            Files.readString(Path.of("..", "..", "pom.xml"))));
        needs.addAll(findAll(Pattern.compile("--add-opens [^ <$]+"), 0, Files.readString(Path.of("pom.xml"))));
        assertEquals(6, needs.size(), needs::toString);
        for (final Path told : List.of(ADVANCED, Path.of("src/main/java/io/synod/map/MapMachine.java")))
        {
            final String text = Files.readString(told);
            needs.forEach(need -> assertTrue(text.contains(need), () -> told + " lacks " + need));
        }
    }
}
