// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;

/**
 * Signals that a snapshot file is damaged, truncated, of another format, or missing. The member continues with an older
 * snapshot or a peer's.
 */
public final class SnapshotDamage extends IOException
{
    private static final long serialVersionUID = 1;

    private final String file;
    private final long offset;
    private final String reason;

    /** The cause may be null. */
    public SnapshotDamage(final String file, final long offset, final String reason, final Throwable cause)
    {
        super("snapshot " + file + " at byte " + offset + ": " + reason, cause);
        this.file = file;
        this.offset = offset;
        this.reason = reason;
    }

    SnapshotDamage(final String file, final long offset, final String reason)
    {
        this(file, offset, reason, null);
    }

    public String file()
    {
        return file;
    }

    /** Where the damaged part begins in the file. */
    public long offset()
    {
        return offset;
    }

    /** What is wrong, and what to do. */
    public String reason()
    {
        return reason;
    }
}
