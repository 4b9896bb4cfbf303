// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * The model of the protocol holds, and each rule that it breaks on purpose is missed: TLC runs the configurations of
 * {@code docs/internals/spec}, each in a JVM of its own. What a configuration must end in is said by its name:
 * {@code README.md} there.
 */
@Tag("model-checking")
@Tag("slow")
class SpecTest
{
    private static final int JVMS = 2;
    /** Against a run that hangs: two idle processors need a minute. */
    private static final int LIMIT_SECONDS = 600;
    private static final int SEARCH_SECONDS = Integer.getInteger("synod.searchSeconds", 300);
    /** Scenarios and mistakes that a build tries, if not all are: each so many-th. */
    private static final int STEP = 5;
    /** Exhaustive too, and quick. */
    static final Set<String> SMALL = Set.of("base-2b1s", "base-xa-1s", "base-txn", "base-producers-2s");
    private static final Set<String> EXHAUSTIVE = Set.of(
        "base-2b1s", "base-2b2s", "base-snap-2b1s", "base-early-2b1s", "base-xa-1s", "base-txn", "base-producers-2s");

    private final List<SpecRun> runs = new ArrayList<>();

    @Test
    @Tag("release")
    void eachRuleIsNeededAndTogetherTheyHold() throws Exception
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes the model");
        final boolean isLong = Boolean.getBoolean("synod.long");
        int directed = 0;
        for (final String name : configurations())
        {
            final boolean isDirected = name.startsWith("scenario-") || name.startsWith("mut-");
            directed += isDirected ? 1 : 0;
            final boolean isTried = isDirected && (isLong || directed % STEP == 0);
            if (isTried || SMALL.contains(name) || isLong && EXHAUSTIVE.contains(name))
            {
                runs.add(new SpecRun(name, EXHAUSTIVE.contains(name), 0));
            }
        }
        runAll(LIMIT_SECONDS);
    }

    @Test
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    void holdsInLongerSearches() throws Exception
    {
        for (final String name : configurations())
        {
            final boolean isSearch = name.startsWith("base-") || name.startsWith("open-") || name.startsWith("walk-");
            if (isSearch && !EXHAUSTIVE.contains(name))
            {
                runs.add(new SpecRun(name, false, SEARCH_SECONDS));
            }
            else if (name.startsWith("hunt-"))
            {
                runs.add(new SpecRun(name, false, 0));
            }
        }
        runAll(2 * SEARCH_SECONDS * runs.size());
    }

    /** The longest first: the others fill the second processor meanwhile. */
    private void runAll(final int limitSeconds) throws Exception
    {
        runs.sort((a, b) -> Boolean.compare(b.isExhaustive(), a.isExhaustive()));
        final long deadlineNs = System.nanoTime() + limitSeconds * 1_000_000_000L;
        final ExecutorService executor = Executors.newFixedThreadPool(JVMS);
        try
        {
            final List<Callable<String>> tasks = runs.stream()
                .map(run -> (Callable<String>)() -> run.call(deadlineNs))
                .collect(Collectors.toList());
            final StringBuilder table = new StringBuilder(SpecRun.HEAD);
            for (final Future<String> row : executor.invokeAll(tasks))
            {
                table.append(row.get()).append('\n');
            }
            System.out.println(table);
        }
        finally
        {
            executor.shutdownNow();
        }
        assertFalse(runs.isEmpty());
        final List<String> wrong = runs.stream()
            .map(SpecRun::fault)
            .filter(fault -> !fault.isEmpty())
            .collect(Collectors.toList());
        assertEquals(List.of(), wrong);
    }

    private static List<String> configurations()
    {
        try (Stream<Path> files = Files.list(SpecRun.SPEC))
        {
            return files.map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(".cfg"))
                .map(name -> name.substring(0, name.length() - ".cfg".length()))
                .sorted()
                .collect(Collectors.toList());
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }
}
