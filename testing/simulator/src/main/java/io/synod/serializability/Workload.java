// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Generates random transactions whose histories {@link Serializability} can check. The same seed and settings give the
 * same transactions. This class is thread-safe: all clients share one instance.
 * <p>
 * Transactions use a window of consecutive keys, which starts at key 0 and slides upwards. So lists stay short, and
 * range reads often cover keys that are just being created. Each {@code with} method returns a new generator.
 */
public final class Workload
{
    private static final int MAX_RANGE = 4;

    private final boolean isOfLists;
    private final long seed;
    private final SplittableRandom random;
    private int keys = 8;
    private int writesPerKey = 16;
    private int maxAccesses = 4;
    private boolean hasRangeReads;
    private long firstValue = 1;
    private long writeCount;

    private Workload(final boolean isOfLists, final long seed)
    {
        this.isOfLists = isOfLists;
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /** Transactions that read lists and append to them. Each read reveals the order of all earlier appends. */
    public static Workload listAppend(final long seed)
    {
        return new Workload(true, seed);
    }

    /** Transactions that read and overwrite registers. This covers blind writes, but reveals fewer anomalies. */
    public static Workload registers(final long seed)
    {
        return new Workload(false, seed);
    }

    /** Sets the number of keys in the window; 8 by default. Fewer keys cause more conflicts. */
    public Workload withKeys(final int count)
    {
        return with(copy -> copy.keys = positive("keys", count));
    }

    /** Sets the number of writes after which the window slides by one key; 16 by default. */
    public Workload withWritesPerKey(final int count)
    {
        return with(copy -> copy.writesPerKey = positive("writes per key", count));
    }

    /** Sets the largest number of accesses in a transaction; 4 by default. */
    public Workload withMaxAccesses(final int count)
    {
        return with(copy -> copy.maxAccesses = positive("accesses", count));
    }

    /** Makes a third of the reads cover a range of up to four keys. */
    public Workload withRangeReads()
    {
        return with(copy -> copy.hasRangeReads = true);
    }

    /**
     * Sets the first number to write; 1 by default. If several generators contribute to one history, their numbers must
     * not overlap.
     */
    public Workload withFirstValue(final long value)
    {
        return with(copy -> copy.firstValue = value);
    }

    /** Returns the plan of the next transaction, for {@link Access#runAll}. */
    public synchronized List<Access> next()
    {
        final List<Access> plan = new ArrayList<>();
        for (int left = 1 + random.nextInt(maxAccesses); left > 0; left--)
        {
            final long key = writeCount / writesPerKey + random.nextInt(keys);
            final int choice = random.nextInt(6);
            if (choice < 3)
            {
                final long value = firstValue + writeCount++;
                plan.add(isOfLists ? new Access.Append(key, value) : new Access.Write(key, value));
            }
            else if (choice == 3 && hasRangeReads)
            {
                plan.add(new Access.ReadRange(key, key + 1 + random.nextInt(MAX_RANGE), null));
            }
            else
            {
                plan.add(new Access.Read(key, null));
            }
        }
        return List.copyOf(plan);
    }

    /** Returns plans that together read every key used so far. Run them last, so that no lost write goes unnoticed. */
    public synchronized List<List<Access>> finalReads()
    {
        final List<List<Access>> plans = new ArrayList<>();
        for (long key = 0; key < writeCount / writesPerKey + keys; key++)
        {
            plans.add(List.of(new Access.Read(key, null)));
        }
        return plans;
    }

    private Workload with(final Consumer<Workload> change)
    {
        final Workload copy = new Workload(isOfLists, seed);
        copy.keys = keys;
        copy.writesPerKey = writesPerKey;
        copy.maxAccesses = maxAccesses;
        copy.hasRangeReads = hasRangeReads;
        copy.firstValue = firstValue;
        change.accept(copy);
        return copy;
    }

    private static int positive(final String what, final int count)
    {
        if (count < 1)
        {
            throw new IllegalArgumentException("the number of " + what + " must be at least 1, but is " + count);
        }
        return count;
    }
}
