// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.function.Consumer;

import io.synod.annotation.Internal;
import io.synod.protocol.Entry;

/**
 * Reads a journal beside its writer, on one thread at a time, and never waits. Only slots that the writer's thread has
 * published as decided may be read. Each reader has its own mappings of the files, so that no other thread can unmap
 * them.
 */
@Internal
public final class JournalReader implements AutoCloseable
{
    private final SegmentView segments;
    private final SlotIndex index;
    private final Consumer<JournalReader> onClose;

    JournalReader(final SegmentView segments, final SlotIndex index, final Consumer<JournalReader> onClose)
    {
        this.segments = segments;
        this.index = index;
        this.onClose = onClose;
    }

    /**
     * Reads the entry of a slot that the writer knows to be decided. The body is not copied, and is valid until the
     * next call. Returns false if the journal has no entry for the slot, or a damaged one, or if the slot is truncated.
     */
    public boolean read(final long slot, final Entry into)
    {
        final long position = index.position(slot);
        return position != 0 && RecordReader.fill(segments, slot, position, into);
    }

    /** The first slot that is not truncated, at least 1. It may rise between two calls. */
    public long firstSlotKept()
    {
        return index.firstSlotKept();
    }

    /**
     * Unmaps the files that are truncated, so that their room on the disk is free. A thread that reads seldom should
     * call this now and then.
     */
    public void releaseTruncated()
    {
        segments.releaseTruncated();
    }

    /**
     * Keeps the last entry's body mapped when the journal closes. The caller must not read again, and must close this
     * reader itself. For any thread.
     */
    public void detach()
    {
        onClose.accept(this);
    }

    /** Unmaps the files. To be called by the thread that reads, or after that thread has stopped reading. */
    @Override
    public void close()
    {
        onClose.accept(this);
        segments.close();
    }
}
