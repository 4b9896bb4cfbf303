// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.nio.file.Path;

/** What a member offers a state machine of Synod's own that keeps its state in files. Thread-safe; nothing blocks. */
public interface ReplicaHost
{
    /**
     * Returns a directory on the file system of the replica's snapshots. The state machine must create it. The member
     * deletes it before {@code onStart} and when the replica has closed, and counts its files in the log's disk usage.
     */
    Path scratchDirectory();

    /** Returns the time by which data may expire, in nanoseconds since 1970; 0 while the node's clock is unchecked. */
    long timeNs();

    /**
     * Asks for a snapshot of the current or a later state, even if the log has not grown. Once that is verified, the
     * member deletes the older snapshots, and with them the files that only they hold.
     */
    void renewSnapshot();

    /**
     * Asks the member to delete the entries that have no command after this sequence, whatever the log's retention is.
     * It first takes a snapshot if none covers them, and waits for a running backup. A restart forgets the request.
     */
    void truncateThrough(long sequence);

    /**
     * Like {@link #truncateThrough}, but also removes those entries from the disk without waiting for their file to
     * fill. That truncates the later entries of the file too.
     */
    void eraseThrough(long sequence);

    /** Registers the action for when the log's options have changed. It must not block. */
    void onOptionsChanged(Runnable action);

    /** Shows a problem of this replica in {@code synod status} and {@code synod doctor}; null if there is none. */
    void alarm(String cause);

    /**
     * Reports that a file of the state is damaged. If another replica is running, the member opens this one again, so
     * that a new instance gets the state from the journal or from a peer's snapshot.
     */
    default void onDamagedState()
    {
    }

    /** Offers a thread-safe object to the gateways of this member, through {@link LocalJournal#shared}. */
    default void share(final Object view)
    {
    }

    /** Logs and counts an error that does not stop the replica. */
    void report(Throwable error);
}
