// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.agrona.CloseHelper;

/** Tracks a journal's open readers, and closes any that remain when the journal closes. Thread-safe. */
final class JournalReaders implements AutoCloseable
{
    /** Each read position needs the record's segment, and perhaps an older one that contains its body. */
    private static final int SEGMENTS_PER_PLACE = 2;

    private final Segments files;
    private final SegmentView.Opener opener;
    private final SlotIndex index;
    private final Set<JournalReader> open = ConcurrentHashMap.newKeySet();

    JournalReaders(final Segments files, final SegmentView.Opener opener, final SlotIndex index)
    {
        this.files = files;
        this.opener = opener;
        this.index = index;
    }

    JournalReader newReader(final int places)
    {
        final JournalReader reader =
            new JournalReader(new SegmentView(files, opener, SEGMENTS_PER_PLACE * places), index, open::remove);
        open.add(reader);
        return reader;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(open);
    }
}
