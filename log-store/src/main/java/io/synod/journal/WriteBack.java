// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.WriteAheadFile.Piece;

/**
 * Copies records from the {@link WriteAhead} file back into their journals at startup, because a machine crash may have
 * lost the journals' unsynced writes. Repeating this is safe, even after later records were written, because the bytes
 * at a durable position never change.
 */
final class WriteBack
{
    private WriteBack()
    {
    }

    /** Writes and syncs the pieces (ranges of segment bytes) whose segments still exist. */
    static void run(final List<Piece> pieces, final Set<Integer> logIds, final IntFunction<Storage> journals)
    {
        final Map<Integer, List<Piece>> byLog = pieces.stream().filter(piece -> logIds.contains(piece.logId()))
            .collect(Collectors.groupingBy(Piece::logId, TreeMap::new, Collectors.toList()));
        byLog.forEach((logId, ofLog) ->
        {
            try (Storage storage = journals.apply(logId))
            {
                for (final String name : storage.list())
                {
                    restore(storage, name, ofLog);
                }
            }
        });
    }

    private static void restore(final Storage storage, final String name, final List<Piece> ofLog)
    {
        if (!SegmentDescriptor.isName(name) ||
            ofLog.stream().noneMatch(piece -> piece.basePosition() == SegmentDescriptor.basePositionOf(name)))
        {
            return;
        }
        final List<Piece> pieces;
        final int length;
        try (Segment found = Segment.open(storage, name))
        {
            pieces = piecesOf(found.buffer, ofLog);
            length = found.length;
        }
        if (pieces.isEmpty())
        {
            return;
        }
        final int needed = lengthWith(length, pieces);
        if (needed > length)
        {
            SmallFile.requireSpace(storage, name, Holes.zero(storage, name, length, needed - length));
        }
        try (Segment segment = Segment.open(storage, name))
        {
            Holes.fill(storage, segment, pieces.get(0).offset(), lengthWith(0, pieces));
            for (final Piece piece : pieces)
            {
                segment.write(segment.basePosition + piece.offset(), ByteBuffer.wrap(piece.bytes().byteArray()));
            }
            final long from = segment.basePosition + pieces.get(0).offset();
            final long limit = segment.basePosition + lengthWith(0, pieces);
            segment.rewrite(from, limit);
            segment.force(from, limit);
        }
    }

    /**
     * Selects one segment's pieces from all the pieces of its log. If the log was removed from this node and added
     * again, its directory has a new incarnation, and old pieces do not match.
     */
    static List<Piece> piecesOf(final UnsafeBuffer segment, final List<Piece> ofLog)
    {
        return ofLog.stream()
            .filter(piece -> SegmentDescriptor.matches(
                segment, piece.incarnationDigest(), piece.basePosition(), piece.end()))
            .toList();
    }

    /** The length that a growing file needs for these pieces. */
    static int lengthWith(final int length, final List<Piece> pieces)
    {
        final int end = pieces.stream().mapToInt(Piece::end).max().orElse(0);
        return end <= length ? length : BitUtil.align(end, WriteAheadFile.SECTOR_LENGTH);
    }

    /**
     * Called when the write-ahead file is missing. Throws if a journal was open when the machine went down, because
     * that journal may have acknowledged records that were durable only in the missing file.
     */
    static void refuseLostFile(final Set<Integer> logIds, final IntFunction<Storage> journals)
    {
        for (final int logId : logIds)
        {
            try (Storage storage = journals.apply(logId))
            {
                if (storage.list().contains(Mark.NAME) && wasInterrupted(storage))
                {
                    throw new StorageFault(WriteAheadFile.NAME, "is missing, and the machine has rebooted while log " +
                        logId + " was open: put the file back, or replace the member.");
                }
            }
        }
    }

    private static boolean wasInterrupted(final Storage storage)
    {
        try (Mark mark = Mark.open(storage))
        {
            return mark.life() > 0 && !mark.isClean() && mark.bootId() != storage.bootId();
        }
    }
}
