// SPDX-License-Identifier: Apache-2.0
package io.synod.fuzz;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A parser under test. {@code .ci/fuzz} finds the subclasses by their names, which end in {@code FuzzTest}, and runs
 * them with Jazzer. The ordinary build runs the seeds and a few fixed mutations, so that a target keeps working.
 */
public abstract class FuzzTarget
{
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private static final long MAX_ALLOCATED_BYTES = 16 << 20;
    private static final int MUTATIONS = 200;

    /**
     * Returns valid inputs, from which the fuzzer starts.
     *
     * @throws Exception if they cannot be made.
     */
    protected abstract List<byte[]> seeds() throws Exception;

    /**
     * Parses an input, which it may change, and returns whether the parser accepted it. It catches only the errors
     * that the parser documents.
     *
     * @throws Exception if the parser has a bug.
     */
    protected abstract boolean accepts(byte[] input) throws Exception;

    /** How much memory one input may allocate. Override this if the parser documents a higher limit. */
    protected long maxAllocatedBytes()
    {
        return MAX_ALLOCATED_BYTES;
    }

    /**
     * Parses an input, and fails if that allocates much more memory than any small input needs.
     *
     * @throws Exception if the parser has a bug.
     */
    public final boolean run(final byte[] input) throws Exception
    {
        long allocated = 0;
        // The first attempt may also load and instrument classes.
        for (int attempt = 0; attempt < 2; attempt++)
        {
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            final boolean isAccepted = accepts(input.clone());
            allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            if (allocated <= maxAllocatedBytes())
            {
                return isAccepted;
            }
        }
        throw new AssertionError("an input of " + input.length + " bytes allocated " + allocated + " bytes");
    }

    @Test
    final void acceptsItsSeeds() throws Exception
    {
        final List<byte[]> seeds = seeds();

        assertFalse(seeds.isEmpty());
        for (final byte[] seed : seeds)
        {
            assertTrue(run(seed), () -> "rejected " + HexFormat.of().formatHex(seed));
        }
    }

    @Test
    final void rejectsDamagedSeedsWithoutFailing() throws Exception
    {
        final List<byte[]> seeds = seeds();
        final SplittableRandom random = new SplittableRandom(1);
        int rejected = 0;

        for (int i = 0; i < MUTATIONS; i++)
        {
            final byte[] seed = seeds.get(i % seeds.size());
            final byte[] input = Arrays.copyOf(seed, random.nextInt(4) > 0 ? seed.length : random.nextInt(seed.length));
            if (input.length > 0)
            {
                input[random.nextInt(input.length)] ^= (byte)random.nextInt(1, 256);
            }
            rejected += run(input) ? 0 : 1;
        }

        assertTrue(rejected > 0, "the target accepts everything");
    }
}
