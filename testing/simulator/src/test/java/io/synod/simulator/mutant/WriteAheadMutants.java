// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in the rules of {@code docs/internals/small-journals.md}. */
final class WriteAheadMutants
{
    static final List<Mutant> ALL = List.of(
        Mutant.of("A frame is not synced", "frames", "journal/WriteAheadFile.java",
            "        file.force(offset, first);\n",
            ""),
        Mutant.of("The part of a frame that wraps around is not synced", "frames", "journal/WriteAheadFile.java",
            "            file.force(RING_OFFSET, aligned - first);\n",
            ""),
        Mutant.of("A torn frame is written back", "frames", "journal/WriteAheadFile.java",
            "== checksum(frame, length) ? frame : null;",
            "== checksum(frame, length) ? frame : frame;"),
        Mutant.of("A frame of an earlier round of the ring is replayed", "frames", "journal/WriteAheadFile.java",
            "buffer.getLong(offset + 8, LITTLE_ENDIAN) != position ||",
            "buffer.getLong(offset + 8, LITTLE_ENDIAN) != position && " +
            "buffer.getLong(offset + 8, LITTLE_ENDIAN) != position - ringLength ||"),
        Mutant.of("Records appended during a frame's fsync count as durable", "frames", "journal/Syncer.java",
            "Math.max(durable.getPlain(), limit)",
            "tail.getAcquire()"),
        Mutant.of("The file is still used after a failed fsync", "frames", "journal/WriteAhead.java",
            "        isFailed = true;\n        if (!isIdle)",
            "        if (!isIdle)"),
        Mutant.of("A piece reaches into the next segment", "frames", "journal/Syncer.java",
            "(Math.min(from, sharedFrom) ^ position - 1) >= files.segmentLength())",
            "position < 0)"),
        Mutant.of("The replica is not notified of a frame", "frames", "journal/WriteAhead.java",
            "            journal.onDurable.run();\n",
            ""),

        Mutant.of("A checkpoint syncs no journal", "checkpoints", "journal/WriteAhead.java",
            "unforced.remove().syncer.checkpoint();",
            "unforced.remove();"),
        Mutant.of("A checkpoint releases the frames that were written during it", "checkpoints",
            "journal/WriteAhead.java",
            "file.start(checkpointPosition);",
            "file.start(position);"),
        Mutant.of("A journal is listed for its first checkpoint only", "checkpoints", "journal/WriteAhead.java",
            "        unforced.forEach(journal -> journal.isListed = false);\n",
            ""),
        Mutant.of("The ring overtakes a checkpoint", "checkpoints", "journal/WriteAhead.java",
            "position - file.start() < file.ringLength() / 2",
            "position - file.start() < file.ringLength() * 2"),
        Mutant.of("The ring's new start is not synced", "checkpoints", "journal/WriteAheadFile.java",
            "            file.force(offset, headerBytes.capacity());\n",
            ""),
        Mutant.of("A journal's fsync omits the records in the file", "checkpoints", "journal/Syncer.java",
            "force(Math.min(from, sharedFrom), position);",
            "force(from, position);"),
        Mutant.of("Closing a journal omits the records in the file", "checkpoints", "journal/Syncer.java",
            "Math.max(Math.min(durable.getPlain(), sharedFrom), files.firstPosition());",
            "Math.max(durable.getPlain(), files.firstPosition());"),
        Mutant.of("Closing the file releases frames of a journal that failed to close", "checkpoints",
            "journal/WriteAhead.java",
            " && areForced(unforced) && areForced(listed))",
            ")"),

        Mutant.of("Nothing is written back", "startup", "journal/WriteAhead.java",
            "WriteBack.run(scanned.read(), logIds, journals);",
            ""),
        Mutant.of("Records that are written back are not synced", "startup", "journal/WriteBack.java",
            "            segment.force(from, limit);\n",
            ""),
        Mutant.of("Records are written back into holes", "startup", "journal/WriteBack.java",
            "Holes.fill(storage, segment, pieces.get(0).offset(), lengthWith(0, pieces));",
            ""),
        Mutant.of("A dropped log's records are written into its successor", "startup",
            "journal/SegmentDescriptor.java",
            "incarnationOf(file).digest() == incarnationDigest &&",
            ""),
        Mutant.of("A restart overwrites the frames of the previous run", "startup", "journal/WriteAhead.java",
            "scanned.start(scanned.start() + scanned.ringLength());",
            ""),
        Mutant.of("The name of the file is not synced", "startup", "journal/WriteAhead.java",
            "            storage.forceDirectory();\n",
            ""));

    /** Found by the torture of a single small journal. */
    static final List<Mutant> GROWING = List.of(
        Mutant.of("A second segment is made before the length of the first is durable", "growing",
            "journal/FirstSegment.java",
            "if (isForced || limit == segment.limit() && (growing != null || storage.isSmall()))",
            "if (growing == null && isForced)"),
        Mutant.of("The writer continues although the file could not grow", "growing", "journal/GrowingSegment.java",
            "            segments.wakeSyncer();\n            return false;",
            "            return true;"),
        Mutant.of("Startup leaves the holes after the tail", "growing", "journal/JournalDirectory.java",
            "files.growing().refill(recovery.tailPosition());",
            ""),
        Mutant.of("Startup leaves the holes of a file that is no longer the last", "growing",
            "journal/FirstSegment.java",
            "if (SegmentDescriptor.beganShort(segment.buffer))",
            "if (segment.length < 0)"),
        Mutant.of("The writer uses holes that a full disk could not fill", "growing", "journal/GrowingSegment.java",
            "            segments.filledLimit(tailPosition);\n",
            ""));

    private WriteAheadMutants()
    {
    }
}
