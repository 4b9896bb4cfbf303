// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.util.regex.Pattern;

/** Builds and parses the file names in the snapshot directory. Slots are zero-padded hex, so names sort by slot. */
final class SnapshotNames
{
    /** The attached file that is being received. */
    static final String RECEIVED_FILE = "received.tmp";

    private static final Pattern TEMPORARY = Pattern.compile("(received|attached-[0-9]+)\\.tmp");
    private static final Pattern COMPLETE = Pattern.compile("[0-9a-f]{16}\\.snapshot");
    private static final Pattern NEW = Pattern.compile("[0-9a-f]{16}\\.new");
    private static final Pattern RECEIVED = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.part");

    private SnapshotNames()
    {
    }

    static String complete(final long slot)
    {
        return String.format("%016x.snapshot", slot);
    }

    /** Returns the name of a snapshot that this member is writing. */
    static String unfinished(final long slot)
    {
        return String.format("%016x.new", slot);
    }

    /**
     * Returns the name of a snapshot that is being received. It includes the digest, so that a transfer never resumes
     * from the partial file of a different snapshot.
     */
    static String received(final SnapshotInfo offered)
    {
        return String.format("%016x-%016x.part", offered.head().slot(), offered.digest());
    }

    /** Returns the name of an attached file whose contents are not known yet. */
    static String attached(final int number)
    {
        return "attached-" + number + ".tmp";
    }

    static boolean isComplete(final String name)
    {
        return COMPLETE.matcher(name).matches();
    }

    static boolean isUnfinished(final String name)
    {
        return NEW.matcher(name).matches() || TEMPORARY.matcher(name).matches();
    }

    static boolean isReceived(final String name)
    {
        return RECEIVED.matcher(name).matches();
    }

    static long slotOf(final String name)
    {
        return Long.parseUnsignedLong(name, 0, 16, 16);
    }
}
