// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.Path;

import org.agrona.concurrent.NanoClock;

import io.synod.annotation.Internal;
import io.synod.journal.DiskReserves;
import io.synod.journal.Incarnation;
import io.synod.journal.JournalInspection;
import io.synod.journal.MappedJournal;
import io.synod.journal.SharedDescriptors;
import io.synod.journal.Storage;
import io.synod.port.Journal;
import io.synod.snapshot.SnapshotStorage;

/** Opens the journals and snapshots of data directories, and supplies what writing them takes: time and randomness. */
@Internal
public interface Disks extends NanoClock
{
    /** Returns unpredictable bits. */
    long randomLong();

    /** Draws the identity that the journal in a directory gets if it is new. */
    default Incarnation newIncarnation(final Path journalDirectory)
    {
        return new Incarnation(randomLong(), randomLong());
    }

    /** Opens or creates the directory of a main log's journal, and locks it. */
    Storage openJournal(Path directory);

    /** As {@link #openJournal}, for a named log or a write-ahead file. {@code reserves} may be null. */
    Storage openSmallJournal(Path directory, SharedDescriptors descriptors, DiskReserves reserves, boolean isCatalog);

    /** Opens a journal to read it without changing it. */
    JournalInspection inspectJournal(Path directory) throws IOException;

    SnapshotStorage openSnapshots(Path dataDirectory);

    /** Reserves disk space in the directory of a node's named logs; null if these disks need no reserve. */
    DiskReserves newReserves(Path directory, int segmentLength);

    /** Returns the journal through which a restore writes, so that the simulator can see the records. */
    default Journal forRestore(final Path dataDirectory, final MappedJournal journal)
    {
        return journal;
    }
}
