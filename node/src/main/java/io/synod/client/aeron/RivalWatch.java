// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Notices that another reader uses a subscription's name. The cluster keeps the higher of their positions, so the
 * slower reader would miss commands at its next restart. Readers may overlap briefly, as in a rolling deployment.
 */
final class RivalWatch
{
    /** How long a reader may take to reach a position that another has saved. It is also the interval of probes. */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final String name;
    private final Consumer<String> warnings;
    /** The highest position that this reader has started at, or has asked to save. */
    private long ownSequence;
    private long probedNs;
    private long overtakenNs;
    private boolean isOvertaken;
    private boolean hasWarned;

    RivalWatch(final String name, final long nowNs, final Consumer<String> warnings)
    {
        this.name = name;
        this.warnings = warnings;
        probedNs = nowNs;
    }

    void onOwnPosition(final long sequence)
    {
        ownSequence = Math.max(ownSequence, sequence);
    }

    /**
     * Returns whether to save the previous position again now. The reply then shows a rival that is equally fast, whose
     * position the next save would overwrite.
     */
    boolean takeProbe(final long nowNs)
    {
        final boolean isDue = !hasWarned && nowNs - probedNs >= PATIENCE_NS;
        probedNs = isDue ? nowNs : probedNs;
        return isDue;
    }

    /** Warns of a rival once, and throws if this reader has stayed behind the saved position. */
    void check(final long savedSequence, final long nextSequence, final long nowNs)
    {
        if (savedSequence > ownSequence && !hasWarned)
        {
            hasWarned = true;
            warnings.accept("another reader uses the named subscription '" + name + "'. After a restart, this one " +
                "would miss the commands that the other has read: give each reader its own name");
        }
        overtakenNs = isOvertaken ? overtakenNs : nowNs;
        isOvertaken = savedSequence > nextSequence;
        if (isOvertaken && nowNs - overtakenNs >= PATIENCE_NS)
        {
            throw new SynodException(Reason.REJECTED, describeGap(savedSequence, nextSequence));
        }
    }

    void onClose(final long savedSequence, final long nextSequence)
    {
        if (savedSequence > nextSequence)
        {
            warnings.accept(describeGap(savedSequence, nextSequence));
        }
    }

    private String describeGap(final long savedSequence, final long nextSequence)
    {
        return "another reader has moved the named subscription '" + name + "' to command " + savedSequence +
            ", so it will not resume at command " + nextSequence + ", which this reader needs next: give this " +
            "reader its own name, and start it at " + nextSequence;
    }
}
