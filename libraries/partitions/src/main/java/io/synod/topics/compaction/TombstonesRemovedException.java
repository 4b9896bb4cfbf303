// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import io.synod.SynodException;
import io.synod.failure.Reason;

/** Thrown if compaction has removed a tombstone that a reader may need. */
public final class TombstonesRemovedException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final long sequence;

    TombstonesRemovedException(final long sequence, final long horizon)
    {
        super(Reason.TRUNCATED, "compaction has removed tombstones up to sequence " + horizon + ", and the reader " +
            "is only at " + sequence + ", so it may keep deleted keys");
        this.sequence = sequence;
    }

    /** The sequence at which the reader would continue. */
    public long sequence()
    {
        return sequence;
    }
}
