// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.agrona.collections.LongLongConsumer;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.transport.client.MachineMethod;

/**
 * Takes {@link StateSample}s, and chooses the entries after which all members take one. That choice depends only on the
 * log, so that the members of a busy cluster have samples at the same slots.
 */
final class Sampler
{
    /** A busy log is sampled once in each period of 2^30 ns, which is about a second. */
    private static final int PERIOD_SHIFT = 30;
    /** After a longer pause between two entries, members have sampled their idle state, so no sample is needed. */
    private static final long MAX_PAUSE_NS = 500_000_000L;

    final StateHashes hashes;
    final AnswerHashes answers;
    private final ReplicatedStateMachine machine;
    private final MachineCalls calls;
    private final LongLongConsumer onPart = this::onPart;
    private long lastTimeNs;
    private long lastBallot = Ballot.NONE;
    private StateSample sample;
    private long skippedDigest;
    private boolean isChanged;

    Sampler(final ReplicatedStateMachine machine, final MachineCalls calls)
    {
        this.machine = machine;
        this.calls = calls;
        hashes = new StateHashes(machine, calls);
        answers = new AnswerHashes(machine);
    }

    /** Whether to sample after the next entry: if it starts a period, is a leader's first, or needs a hash. */
    boolean isDueAfter(final Entry entry)
    {
        return entry.originBallot() != lastBallot || hashes.isDue(lastTimeNs, entry) ||
            entry.timeNs() >> PERIOD_SHIFT != lastTimeNs >> PERIOD_SHIFT && entry.timeNs() - lastTimeNs < MAX_PAUSE_NS;
    }

    void hashIfDue(final Entry entry)
    {
        hashes.hashIfDue(lastTimeNs, entry);
    }

    void onApplied(final Entry entry)
    {
        lastTimeNs = entry.timeNs();
        lastBallot = entry.originBallot();
    }

    /** Stores the machine's digests in a sample, and returns whether that has changed the sample. */
    boolean take(final StateSample into, final long newSkippedDigest)
    {
        sample = into;
        skippedDigest = newSkippedDigest;
        isChanged = false;
        calls.enter(MachineMethod.DIGEST);
        machine.digestParts(onPart);
        calls.exit();
        hashes.forEach(onPart);
        answers.forEach(onPart);
        return isChanged;
    }

    private void onPart(final long key, final long digest)
    {
        isChanged |= sample.put(key, digest ^ skippedDigest);
    }
}
