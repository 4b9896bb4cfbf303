// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

import io.synod.support.ServiceHistory;
import io.synod.support.ServiceState;

/**
 * Hashes and measures a service's whole state. All members hash a small state after the same commands, as a part of
 * their {@link DigestChain}. In format 2, that ends once the state is large. Only members that no client waits for hash
 * it from then on, through {@link ServiceState}.
 */
final class WholeState implements ServiceState
{
    /** Encoding this much takes some ten milliseconds. The digests of format 2 depend on this number. */
    private static final int MAX_SMALL_LENGTH = 512 << 10;
    /** A rough ratio between the heap that objects take and the length of their JSON in format 1. */
    private static final int HEAP_PER_JSON_BYTE = 4;
    /** The period is a second for about 4 MB of heap, so hashing takes a few percent of a member's time. */
    private static final int PERIOD_NS_PER_BYTE = 256;
    private static final long MIN_PERIOD_NS = 1L << 31;
    /** A state is also hashed when it may have grown by this fraction. */
    private static final double GROWTH = 0.25;
    private static final double MIN_HEAP_PER_COMMAND_BYTE = 0.25;
    private static final System.Logger LOG = System.getLogger(WholeState.class.getName());

    private final LiveState state;
    private final ReplicatedContext context;
    private final Failures failures;
    private final ServiceHeap heap;
    private final MigrationRehearsal rehearsal;
    private final ServiceHistory history;
    /** The estimate of the last complete hash; 0 if there was none. */
    private long heapBytes;
    /** The length of the commands since then, and the time of the first. */
    private long commandBytes;
    private long changedNs;
    private double heapPerCommandByte;
    /** Whether this member has found the state large, possibly before the digest has. */
    private volatile boolean hasGrownLarge;

    WholeState(
        final LiveState state,
        final ReplicatedContext context,
        final Failures failures,
        final ServiceHeap heap,
        final MigrationRehearsal rehearsal,
        final ServiceHistory history)
    {
        this.history = history;
        this.rehearsal = rehearsal;
        this.state = state;
        this.context = context;
        this.failures = failures;
        this.heap = heap;
    }

    void onCommand(final int length, final long timeNs)
    {
        changedNs = commandBytes == 0 ? timeNs : changedNs;
        commandBytes += length + DigestChain.COMMAND_OVERHEAD;
        final boolean isFormat2 = context.isFormat2();
        final boolean isInDigest = !state.isManual() && context.version > 0 && !(isFormat2 && isTooLongForDigest());
        if (isInDigest && context.digest.onCommand(length, isFormat2))
        {
            final StateHash hash = new StateHash(isFormat2 ? MAX_SMALL_LENGTH : Long.MAX_VALUE, () -> {});
            if (encode(hash))
            {
                context.digest.add(hash.value());
            }
            context.digest.onHashed(hash.length());
        }
        else if (isInDigest && isFormat2 && !hasGrownLarge && timeNs - changedNs > MIN_PERIOD_NS)
        {
            // Timers, or a few short commands, can grow a state long before its next hash is due.
            final StateHash probe = new StateHash(MAX_SMALL_LENGTH, () -> {});
            hasGrownLarge = !encode(probe) && probe.isTooLong();
        }
        final long stateBytes = isFormat2 ? heapBytes : HEAP_PER_JSON_BYTE * context.digest.stateBytes();
        // A leader does not measure a large state, and leaves the alarm to its followers.
        final boolean isOutdated = isLarge() && timeNs - changedNs > 2 * periodNs();
        heap.onUsed(state.isManual() ? 0 : stateBytes, context.heapBytes(), isOutdated);
    }

    /** Returns whether the whole state was encoded. */
    private boolean encode(final StateHash hash)
    {
        try
        {
            onMeasured(state.isManual() ? 0 : context.encoding.state.write(state.instance(), hash));
            return true;
        }
        catch (final IOException ex)
        {
            if (!hash.isTooLong())
            {
                failures.add("encoding its state", ex);
            }
            return false;
        }
        finally
        {
            commandBytes = 0;
        }
    }

    private void onMeasured(final long bytes)
    {
        heapPerCommandByte = heapBytes == 0 ? 1 : (double)(bytes - heapBytes) / Math.max(1, commandBytes);
        heapBytes = bytes;
        if (context.isFormat2())
        {
            heap.onUsed(bytes, context.heapBytes(), false);
            heap.onMeasured(bytes, context.lastSequence);
        }
    }

    /** Describes the heap that the state takes. A large one is not measured for that, because commands would wait. */
    String size()
    {
        final long bytes = state.isManual() || context.version == 0 ? 0 : isLarge() ? heapBytes : measureIfSmall();
        if (bytes == 0)
        {
            return isLarge() ? "large; see a follower" : "not measured";
        }
        return "about " + (bytes < 10 << 20 ? Math.max(1, bytes >> 10) + " KiB" : (bytes >> 20) + " MiB");
    }

    private long measureIfSmall()
    {
        try
        {
            return context.encoding.state.write(state.instance(), new StateHash(MAX_SMALL_LENGTH, () -> {}));
        }
        catch (final IOException tooLongOrUnstorable)
        {
            return heapBytes;
        }
    }

    /** See {@link ServiceHistory#state}. */
    long hashIfSmall()
    {
        if (state.isManual())
        {
            return context.binding.digest(state.instance());
        }
        final StateHash hash = new StateHash(MAX_SMALL_LENGTH, () -> {});
        try
        {
            if (context.version > 0)
            {
                context.encoding.state.write(state.instance(), hash);
            }
            return DigestChain.mix(hash.value());
        }
        catch (final IOException tooLongOrUnstorable)
        {
            return 0;
        }
    }

    @Override
    public ServiceHistory history()
    {
        return history;
    }

    @Override
    public boolean isLarge()
    {
        return (hasGrownLarge || isTooLongForDigest()) && context.isFormat2() && !state.isManual();
    }

    private boolean isTooLongForDigest()
    {
        return context.digest.stateBytes() > MAX_SMALL_LENGTH;
    }

    @Override
    public boolean isHashDue(final long previousNs, final long timeNs)
    {
        if (!isLarge() && !context.quota.isOn())
        {
            return false;
        }
        final long periodNs = periodNs();
        final double growth = commandBytes * Math.max(MIN_HEAP_PER_COMMAND_BYTE, heapPerCommandByte);
        return previousNs / periodNs != timeNs / periodNs || growth > GROWTH * Math.max(MAX_SMALL_LENGTH, heapBytes);
    }

    /** With powers of two, members whose estimates differ still share the entries of the longer period. */
    private long periodNs()
    {
        return Math.max(MIN_PERIOD_NS, Long.highestOneBit(heapBytes * PERIOD_NS_PER_BYTE));
    }

    @Override
    public long hash(final Runnable onProgress)
    {
        final StateHash hash = new StateHash(Long.MAX_VALUE, onProgress);
        final long startNs = System.nanoTime();
        final boolean isWhole = encode(hash);
        LOG.log(System.Logger.Level.DEBUG, () -> "hashed a state of about " + heapBytes + " bytes of heap in " +
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
        return isWhole ? hash.value() : 0;
    }

    @Override
    public int migratedVersion()
    {
        return rehearsal.migratedVersion();
    }

    @Override
    public String tryMigration(final long timeNs)
    {
        return rehearsal.run(timeNs);
    }
}
