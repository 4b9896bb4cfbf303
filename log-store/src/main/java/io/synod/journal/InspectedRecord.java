// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.annotation.Internal;
import io.synod.protocol.Entry;

/** A view of one record during a {@link JournalInspection}. It is valid only during the callback that receives it. */
@Internal
public final class InspectedRecord
{
    private final Entry entry = new Entry();
    private Segment segment;
    private long position;
    private boolean isBodyIntact;

    InspectedRecord()
    {
    }

    InspectedRecord at(final Segment newSegment, final long newPosition, final boolean isBodyWhole)
    {
        segment = newSegment;
        position = newPosition;
        isBodyIntact = isBodyWhole;
        RecordReader.fill(newSegment, newPosition, entry);
        return this;
    }

    public String file()
    {
        return segment.name;
    }

    public long position()
    {
        return position;
    }

    /** The exclusive end of the record, including the zeros after its body. */
    public long limit()
    {
        return position + RecordDescriptor.alignedLength(length());
    }

    /** One of the kinds in {@link RecordDescriptor}. */
    public byte kind()
    {
        return RecordDescriptor.kind(segment.buffer, offset());
    }

    /** The length of header and body, without the zeros after the body. */
    public int length()
    {
        return RecordDescriptor.length(segment.buffer, offset());
    }

    /** Identifies the run of the member that wrote the record. The number increases by one at each startup. */
    public int life()
    {
        return RecordDescriptor.life(segment.buffer, offset());
    }

    /** The first slot of the run of consecutive slots that the member accepted at this record's ballot. */
    public long chainFrom()
    {
        return RecordDescriptor.chainFrom(segment.buffer, offset());
    }

    /** The last old slot that the leader of this record's ballot proposed again after its election. */
    public long recoveryEnd()
    {
        return RecordDescriptor.recoveryEnd(segment.buffer, offset());
    }

    /**
     * The position of the record that contains the body: this record, or an earlier one if this is a {@link
     * RecordDescriptor#RE_ACCEPT}, which accepts the same body again at a new ballot.
     */
    public long bodyPosition()
    {
        return RecordDescriptor.bodyPosition(segment.buffer, offset());
    }

    /** Whether the body matches its checksum; true for a record without a body. */
    public boolean isBodyIntact()
    {
        return isBodyIntact;
    }

    /**
     * Returns the record's entry, in an object that is reused. The entry has a body only if this record contains it.
     * For the kinds {@code PROMISE}, {@code DECIDED_MARK} and {@code SNAPSHOT}, only the ballot and the slot are
     * meaningful.
     */
    public Entry entry()
    {
        return entry;
    }

    private int offset()
    {
        return segment.offset(position);
    }
}
