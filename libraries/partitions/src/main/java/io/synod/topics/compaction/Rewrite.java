// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.agrona.CloseHelper;

import io.synod.topics.format.LargeRecord;

/**
 * Replaces a group of consecutive segments by resolved ones, which lack the removed records. A group that is one
 * resolved segment is first only read, and stays as it is if nothing is removed. Snapshots then share its file.
 */
final class Rewrite implements Closeable
{
    /** The segments of a view from the index {@code first} up to {@code limit}, exclusive. */
    record Group(CompactedLog.View view, int first, int limit)
    {
        List<Segment> segments()
        {
            return view.segments().subList(first, limit);
        }
    }

    record Rules(Outcomes outcomes, KeyMap latest, long tombstonesThrough, long fileLength)
    {
    }

    private final CompactedLog log;
    private final Group group;
    private final Rules rules;
    private final CleanerLimits limits;
    private final long fragmentsFrom;
    private final RecordKey key = new RecordKey();
    private final List<Segment> written = new ArrayList<>();
    /** The files to delete unless the group is committed. */
    private final List<Long> created = new ArrayList<>();
    private RecordCursor cursor;
    private SegmentWriter writer;
    private boolean isProbing;
    private boolean isTombstone;
    private long lastExpired;

    Rewrite(final CompactedLog log, final Group group, final Rules rules, final CleanerLimits limits)
    {
        this.log = log;
        this.group = group;
        this.rules = rules;
        this.limits = limits;
        fragmentsFrom = group.view.fragmentsFrom(group.limit);
        isProbing = group.segments().size() == 1 && !group.segments().get(0).isRaw();
        cursor = newCursor();
    }

    private RecordCursor newCursor()
    {
        final List<Segment> all = group.view.segments();
        return new RecordCursor(log.files, all, rules.outcomes, all.get(group.first).firstSequence(),
            all.get(group.limit - 1).lastSequence());
    }

    /** Returns false if there is nothing left to do but {@link #commit}. */
    boolean step() throws IOException
    {
        final long workLimit = cursor.work + limits.stepLength();
        while (cursor.work < workLimit)
        {
            if (!cursor.next())
            {
                endFile();
                return false;
            }
            final boolean isKept = isKept();
            if (isProbing && !isKept)
            {
                isProbing = false;
                cursor.close();
                cursor = newCursor();
                return true;
            }
            if (isKept && !isProbing)
            {
                copy();
            }
        }
        return true;
    }

    private boolean isKept()
    {
        isTombstone = false;
        if (cursor.kind == RecordCursor.Kind.FRAGMENT)
        {
            // A stub in this group becomes a whole record. One in a later segment still needs its fragments.
            final long run = LargeRecord.startOf(cursor.sequence, cursor.bytes, 0, cursor.bytes.capacity());
            return run >= fragmentsFrom || group.view.openRuns().contains(run);
        }
        if (cursor.kind == RecordCursor.Kind.ABORTED)
        {
            return false;
        }
        if (!key.find(cursor.bytes))
        {
            return true;
        }
        if (rules.latest.get(cursor.bytes, key) > cursor.sequence)
        {
            return false;
        }
        isTombstone = key.isTombstone;
        if (isTombstone && cursor.sequence <= rules.tombstonesThrough)
        {
            lastExpired = cursor.sequence;
            return false;
        }
        return true;
    }

    private void copy() throws IOException
    {
        if (writer == null)
        {
            writer = new SegmentWriter(log.files, false, limits.blockLength());
            created.add(writer.number());
        }
        final int kind = cursor.kind == RecordCursor.Kind.FRAGMENT ? SegmentWriter.FRAGMENT : SegmentWriter.SINGLE;
        writer.add(cursor.sequence, cursor.timeNs, kind, SegmentWriter.NO_TRANSACTION, cursor.bytes);
        if (isTombstone)
        {
            writer.onTombstone();
        }
        if (writer.isBlockFull())
        {
            writer.flush();
            if (writer.takeSyncDue())
            {
                log.files.sync(writer.number());
            }
            if (writer.fileLength() >= rules.fileLength)
            {
                endFile();
            }
        }
    }

    private void endFile() throws IOException
    {
        if (writer != null)
        {
            writer.flush();
            written.add(writer.segment());
            writer = null;
        }
    }

    /** Returns whether the group was replaced. */
    boolean commit()
    {
        if (!isProbing)
        {
            created.clear();
            log.replace(group.segments(), written, lastExpired);
        }
        return !isProbing;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(cursor);
        log.files.delete(created);
    }
}
