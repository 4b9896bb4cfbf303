// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;

/** A state machine has failed to write a snapshot, or to restore it in a trial. */
public final class SnapshotFailure extends IOException
{
    private static final long serialVersionUID = 1;

    private final String brief;

    SnapshotFailure(final String brief, final String message, final Throwable cause)
    {
        super(message, cause);
        this.brief = brief;
    }

    /** The cause alone, for an alarm, whose length is limited. */
    public String brief()
    {
        return brief;
    }
}
