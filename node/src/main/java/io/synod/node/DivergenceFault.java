// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/**
 * Reports that members have different states after the same commands. The state machine is not deterministic: it
 * depends on something like a clock, a random number or the iteration order of a hash map.
 */
public final class DivergenceFault extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    private final int memberId;
    private final long sequence;

    DivergenceFault(final int memberId, final long sequence, final String what)
    {
        super("member " + memberId + " has diverged by command " + sequence + ": " + what +
            ". The cause is usually that command, but can be earlier. Read that command with: " +
            "synod tail --from " + sequence + " --limit 1");
        this.memberId = memberId;
        this.sequence = sequence;
    }

    public int memberId()
    {
        return memberId;
    }

    /** Returns the sequence of the first command after which the states are known to differ. */
    public long sequence()
    {
        return sequence;
    }

    @Override
    public Reason reason()
    {
        return Reason.FAULTED;
    }
}
