// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.machine.DigestHistory;
import io.synod.machine.StateSample;
import io.synod.machine.StateSamples;
import io.synod.transport.SampleInbox;
import io.synod.transport.StateDigests;

/** Passes this member's digests and samples to the replica thread, which sends them. Runs on the applier thread. */
final class DigestSender
{
    private static final int WINDOW = StateDigests.MAX_DIGESTS;
    /** How many of the latest samples a peer gets again when it asks. */
    private static final int REPEATED_SAMPLES = 3;
    /** Repeated digests are sent in bursts, because the peers drop what does not fit into their rings. */
    private static final int BURST = 32;
    private static final long BURST_INTERVAL_NS = 10_000_000L;

    private final DigestHistory history;
    private final StateSamples samples;
    private final ApplierOutbox outbox;
    private final long[] window = new long[WINDOW];
    private final StateDigests.Digests windowDigests = index -> window[index];
    private final UnsafeBuffer scratch =
        new UnsafeBuffer(new byte[Math.max(DigestMessage.MAX_LENGTH, SampleInbox.MAX_LENGTH)]);
    private long firstSent = Long.MAX_VALUE;
    private long sentSequence = Long.MAX_VALUE;
    /** The digests in {@code (repeatedThrough, repeatThrough]} are still to be sent again. */
    private long repeatedThrough;
    private long repeatThrough;
    private long burstDueNs;
    private long nextSample;
    private boolean wantsAnswer;

    DigestSender(final DigestHistory history, final ApplierOutbox outbox)
    {
        this.history = history;
        this.outbox = outbox;
        samples = history.samples();
    }

    /** Sets the first command whose digest is sent; {@link Long#MAX_VALUE} for none. */
    void sendFrom(final long sequence)
    {
        firstSent = sequence;
        sentSequence = sequence - 1;
    }

    /** Sends the digests of commands once there is a full message of them, or if the log is idle. */
    int sendDigests(final boolean isIdle)
    {
        final long last = history.lastSequence();
        if (last <= sentSequence)
        {
            return 0;
        }
        final long nextFull = (sentSequence / WINDOW + 1) * WINDOW;
        if (nextFull > last && !isIdle)
        {
            return 0;
        }
        final long through = Math.min(nextFull, last);
        final int count = (int)Math.min(WINDOW, through - firstSent + 1);
        // Skip digests that are no longer retained. The peers no longer have them either.
        if (!history.has(through - count + 1) || sendWindow(through, count))
        {
            sentSequence = through;
        }
        return 1;
    }

    private boolean sendWindow(final long through, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            window[i] = history.digest(through - count + 1 + i);
        }
        return outbox.putDigests(scratch, DigestMessage.write(scratch, through, count, windowDigests));
    }

    /** Makes {@link #sendRepeated} send all retained digests, so that a peer that differs can find the cause. */
    void repeatDigests(final long nowNs)
    {
        repeatedThrough = 0;
        repeatThrough = history.lastSequence();
        burstDueNs = nowNs;
    }

    /** Returns 1 until all have been sent, so that the thread does not sleep meanwhile. */
    int sendRepeated(final long nowNs)
    {
        repeatedThrough = Math.max(repeatedThrough, history.firstSequence() - 1);
        if (repeatedThrough >= repeatThrough)
        {
            return 0;
        }
        if (nowNs - burstDueNs >= 0)
        {
            burstDueNs = nowNs + BURST_INTERVAL_NS;
            for (int i = 0; i < BURST && repeatedThrough < repeatThrough; i++)
            {
                final int count = (int)Math.min(WINDOW, repeatThrough - repeatedThrough);
                repeatedThrough += sendWindow(repeatedThrough + count, count) ? count : 0;
            }
            outbox.needReplica();
        }
        return 1;
    }

    /** Makes {@link #sendSamples} send the latest samples again, and optionally ask the peers for theirs. */
    void repeatSamples(final boolean isAsking)
    {
        nextSample = Math.min(nextSample, samples.limit() - REPEATED_SAMPLES);
        wantsAnswer |= isAsking;
    }

    /** Sends the samples that have not been sent. Returns their number. */
    int sendSamples(final long stateId)
    {
        nextSample = Math.max(nextSample, samples.first());
        int sent = 0;
        while (nextSample < samples.limit() && send(stateId, samples.get(nextSample)))
        {
            nextSample++;
            wantsAnswer = false;
            sent++;
        }
        return sent;
    }

    private boolean send(final long stateId, final StateSample sample)
    {
        scratch.putLong(SampleInbox.STATE_ID_OFFSET, stateId);
        scratch.putLong(SampleInbox.SLOT_OFFSET, sample.slot());
        scratch.putLong(SampleInbox.SEQUENCE_OFFSET, sample.sequence());
        scratch.putLong(SampleInbox.WANTS_ANSWER_OFFSET, wantsAnswer ? 1 : 0);
        int part = 0;
        do
        {
            int length = SampleInbox.PARTS_OFFSET;
            for (; part < sample.count() && length < SampleInbox.MAX_LENGTH; part++)
            {
                scratch.putLong(length, sample.key(part));
                scratch.putLong(length + Long.BYTES, sample.digest(part));
                length += SampleInbox.PART_LENGTH;
            }
            if (!outbox.putSample(scratch, length))
            {
                return false;
            }
        }
        while (part < sample.count());
        return true;
    }
}
