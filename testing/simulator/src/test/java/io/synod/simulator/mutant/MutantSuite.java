// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

/** The tests for all mutants of one test class. See "Mutants" in {@code docs/internals/simulator.md}. */
final class MutantSuite
{
    private static final Path DIRECTORY = Path.of("src", "test", "resources", "mutants");
    private static final String SUFFIX = ".txt";

    private final Class<?> test;
    private final Path directory;
    private final boolean isStoring;
    private final Consumer<String> out;
    private final SeedFile file;

    MutantSuite(final Class<?> test, final Path directory, final boolean isStoring, final Consumer<String> out)
    {
        this.test = test;
        this.directory = directory;
        this.isStoring = isStoring;
        this.out = out;
        file = new SeedFile(directory.resolve(test.getSimpleName() + SUFFIX));
    }

    /** Returns a test for each group, and one for the stored seeds. A class calls this once, with all its groups. */
    static List<DynamicTest> of(final Class<?> test, final MutantGroup... groups)
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "the short form runs no mutants");
        final MutantSuite suite =
            new MutantSuite(test, DIRECTORY, Boolean.getBoolean("synod.storeSeeds"), System.out::println);
        // The long form confirms that no kill depends on the shared class loader.
        return suite.tests(
            Stream.of(groups).map(group -> Boolean.getBoolean("synod.long") ? group.isolated() : group).toList());
    }

    List<DynamicTest> tests(final List<MutantGroup> groups)
    {
        final List<DynamicTest> tests = new ArrayList<>();
        groups.forEach(group -> tests.add(dynamicTest(group.target().getSimpleName(), () -> kill(group))));
        tests.add(dynamicTest("stored seeds", () -> checkKeys(
            groups.stream().flatMap(group -> group.mutants().stream().map(group::keyOf)).toList())));
        return tests;
    }

    private void kill(final MutantGroup group)
    {
        final MutantTrial trial = MutantTrial.run(group, file, this::onNewSeed);
        out.accept(trial.table());
        assertTrue(trial.problems().isEmpty(), () -> String.join("\n", trial.problems()));
    }

    private void onNewSeed(final String key, final long seed)
    {
        out.accept("New seed: " + key + " = " + seed + (isStoring ? "" : ". " + howToStore()));
        if (isStoring)
        {
            file.store(key, seed);
        }
    }

    private void checkKeys(final List<String> keys) throws IOException
    {
        assertEquals(keys.size(), Set.copyOf(keys).size(), "Two mutants of one simulation have the same name.");
        if (isStoring)
        {
            file.retain(keys);
        }
        final Set<String> stored = file.keys();
        assertEquals(List.of(), keys.stream().filter(key -> !stored.contains(key)).toList(),
            "Mutants have no stored seed. " + howToStore());
        assertEquals(List.of(), stored.stream().filter(key -> !keys.contains(key)).toList(),
            "Stored seeds have no mutant. " + howToStore());
        try (Stream<Path> files = Files.list(directory))
        {
            assertEquals(List.of(), files.map(path -> path.getFileName().toString())
                .filter(name -> test.getResource(name.replace(SUFFIX, ".class")) == null).toList(),
                "Files in " + directory + " have no test class. Rename or delete them.");
        }
    }

    private String howToStore()
    {
        return "To store the seeds, run: ./mvnw test -pl " + Mutant.ROOT.relativize(Path.of("").toAbsolutePath()) +
            " -am -Dtest=" + test.getSimpleName() + " -Dsynod.storeSeeds=true";
    }
}
