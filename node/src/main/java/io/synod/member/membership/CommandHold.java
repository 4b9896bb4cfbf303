// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import io.synod.LogOptions;
import io.synod.spi.Seal;

/** The reasons for which the replica of a named log must propose no commands if it leads. Thread-safe. */
public final class CommandHold
{
    private volatile boolean isSealed;
    private volatile boolean mayBeObsolete;

    /** Takes over the {@link Seal} of a log's stored options, or its absence. */
    public void onOptions(final LogOptions options, final int logId)
    {
        isSealed = Seal.isOn(options, logId);
    }

    public boolean isSealed()
    {
        return isSealed;
    }

    /** Whether the replica is sealed, and has no command that could still be decided. */
    public boolean isSealInEffect(final long acceptedThrough, final long decidedThrough)
    {
        return isSealed && acceptedThrough <= decidedThrough;
    }

    /** Notes that the replica was found on disk, so a recovery may have replaced it. */
    public void awaitConfirmation()
    {
        mayBeObsolete = true;
    }

    /** Notes that no recovery has replaced the replica. */
    public void confirm()
    {
        mayBeObsolete = false;
    }

    public boolean awaitsConfirmation()
    {
        return mayBeObsolete;
    }

    /** Notes which members the replica hears. A recovery continues with one that the others then no longer hear. */
    public void onHeard(final long heard, final long members)
    {
        if (heard == members)
        {
            confirm();
        }
    }

    public boolean holdsCommands()
    {
        return isSealed || mayBeObsolete;
    }
}
