// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;

/** Signals that a backup is damaged, truncated, or of another format. */
public final class BackupDamage extends IOException
{
    private static final long serialVersionUID = 1;

    private final long offset;

    BackupDamage(final String file, final long offset, final String reason)
    {
        this(file, offset, reason, null);
    }

    BackupDamage(final String file, final long offset, final String reason, final Throwable cause)
    {
        super("backup " + file + " at byte " + offset + ": " + reason, cause);
        this.offset = offset;
    }

    /** The offset in the file at which the damaged part begins. */
    public long offset()
    {
        return offset;
    }
}
