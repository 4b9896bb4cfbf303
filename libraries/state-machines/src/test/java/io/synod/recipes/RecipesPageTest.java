// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The code on the pages about the log, errors, the store and recipes is the code in their tests between
 * {@code // begin name} and {@code // end name}.
 */
class RecipesPageTest
{
    private static final Path PAGES = Path.of("..", "..", "docs", "programming");
    private static final Path SOURCES = Path.of("src", "test", "java");
    private static final Pattern PART = Pattern.compile("(?ms)^ *// begin (\\w+)\n(.*?)^ *// end \\1\n");
    private static final Pattern CODE = Pattern.compile("(?ms)^```java\n(?!import )(.*?)^```$");

    private static Stream<String> findAll(final Pattern pattern, final int group, final Path file)
    {
        try
        {
            return pattern.matcher(Files.readString(file)).results()
                .map(found -> found.group(group).stripTrailing().stripIndent().strip());
        }
        catch (final IOException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "recipes.md, io/synod/recipes", "store.md, io/synod/store",
        "log.md start-positions.md ../reference/log.md, " +
            "examples/LogExamplesTest.java examples/StartPositionsExampleTest.java",
        "errors.md, examples/RetryExampleTest.java"})
    void theCodeOnThePageIsWhatIsCompiledAndRunHere(final String pages, final String sources) throws IOException
    {
        final Set<String> compiled = new TreeSet<>();
        for (final String source : sources.split(" ", -1))
        {
            try (Stream<Path> files = Files.walk(SOURCES.resolve(source), 1).filter(Files::isRegularFile))
            {
                files.flatMap(file -> findAll(PART, 2, file)).forEach(compiled::add);
            }
        }
        final Set<String> shown = Stream.of(pages.split(" ", -1)).flatMap(page -> findAll(CODE, 1, PAGES.resolve(page)))
            .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(String.join("\n-----\n", compiled), String.join("\n-----\n", shown),
            "change both: " + pages + " and the tests in " + sources);
    }
}
