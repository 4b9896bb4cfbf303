// SPDX-License-Identifier: Apache-2.0
package io.synod.fuzz;

import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The methods that Jazzer calls by name. They run one {@link FuzzTarget}. */
public final class JazzerEntry
{
    private static FuzzTarget target;

    private JazzerEntry()
    {
    }

    /**
     * Creates the target that the system property {@code synod.fuzz.target} names, and writes its seeds into the
     * directory {@code synod.fuzz.corpus}. Jazzer reads that directory afterwards.
     *
     * @throws Exception if the target or its seeds cannot be made, or a seed shows a bug.
     */
    public static void fuzzerInitialize() throws Exception
    {
        final Constructor<? extends FuzzTarget> constructor =
            Class.forName(System.getProperty("synod.fuzz.target")).asSubclass(FuzzTarget.class)
                .getDeclaredConstructor();
        constructor.setAccessible(true);
        target = constructor.newInstance();

        final Path corpus = Path.of(System.getProperty("synod.fuzz.corpus"));
        final List<byte[]> seeds = target.seeds();
        for (int i = 0; i < seeds.size(); i++)
        {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
            // Instruments the classes before Jazzer's clock starts. That could otherwise take all of a short run.
            target.run(seeds.get(i));
        }
    }

    /**
     * Runs one input.
     *
     * @throws Exception if the parser has a bug.
     */
    public static void fuzzerTestOneInput(final byte[] input) throws Exception
    {
        target.run(input);
    }
}
