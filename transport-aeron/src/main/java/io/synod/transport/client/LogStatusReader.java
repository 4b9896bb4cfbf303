// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.LogStatusDecoder;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Reads and validates the LogStatus message. */
final class LogStatusReader
{
    private final LogStatusDecoder decoder = new LogStatusDecoder();

    /** The nonce of the message read last. */
    long nonce()
    {
        return decoder.nonce();
    }

    /** Reads a message and checks it. Returns {@link FrameError#NONE} if {@link #status()} is valid. */
    FrameError read(final DirectBuffer buffer, final int block, final FrameLayout layout)
    {
        decoder.wrap(buffer, block, layout.blockLength(), layout.version());
        if (!ClientRules.isId(decoder.firstSequence()) || !ClientRules.isIdOrNone(decoder.snapshotSequence()))
        {
            return FrameError.SEQUENCE;
        }
        if (!FieldRules.isSlotOrNone(decoder.snapshotSlot()))
        {
            return FrameError.SLOT;
        }
        if (SnapshotOutcome.of(decoder.snapshotOutcome()) == null)
        {
            return FrameError.CODE;
        }
        final boolean isInRange = decoder.snapshotAgeMs() >= 0 && decoder.journalBytes() >= 0 &&
            decoder.snapshotBytes() >= 0 && decoder.freeBytes() >= LogStatus.UNKNOWN &&
            decoder.growth() >= LogStatus.UNKNOWN && decoder.missedSnapshots() >= 0;
        return isInRange ? FrameError.NONE : FrameError.RANGE;
    }

    /** The status read last. Valid only if it was not rejected. */
    LogStatus status()
    {
        return new LogStatus(decoder.firstSequence(), decoder.snapshotSlot(), decoder.snapshotSequence(),
            decoder.snapshotAgeMs(), decoder.journalBytes(), decoder.snapshotBytes(), decoder.freeBytes(),
            decoder.growth(), decoder.missedSnapshots(), SnapshotOutcome.of(decoder.snapshotOutcome()));
    }
}
