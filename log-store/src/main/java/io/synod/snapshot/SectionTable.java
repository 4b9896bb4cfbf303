// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The offset and length of each section of a snapshot file, in the order in which they were written. A section is a
 * stream of bytes with an id, stored as consecutive checksummed chunks (pieces).
 */
final class SectionTable
{
    private static final int ENTRY_LENGTH = 20;

    /** The most sections that a file may have. It is chosen so that this table fits into one piece. */
    static final int MAX_SECTIONS = 3_000;

    /** The offset of a section's first piece, and the total length of its pieces' bodies. */
    record Section(int id, long offset, long length)
    {
    }

    private final List<Section> sections = new ArrayList<>();

    static SectionTable decode(final ByteBuffer body)
    {
        final SectionTable table = new SectionTable();
        while (body.remaining() >= ENTRY_LENGTH)
        {
            table.sections.add(new Section(body.getInt(), body.getLong(), body.getLong()));
        }
        return table;
    }

    void encode(final ByteBuffer body)
    {
        sections.forEach(section -> body.putInt(section.id).putLong(section.offset).putLong(section.length));
    }

    /** Adds a piece's body to its section, and starts a new section if the previous piece had another id. */
    void addPiece(final int id, final long offset, final int bodyLength)
    {
        final int last = sections.size() - 1;
        if (last >= 0 && sections.get(last).id == id)
        {
            final Section section = sections.get(last);
            sections.set(last, new Section(id, section.offset, section.length + bodyLength));
        }
        else
        {
            sections.add(new Section(id, offset, bodyLength));
        }
    }

    /** The section with that id, or null. */
    Section find(final int id)
    {
        return sections.stream().filter(section -> section.id == id).findFirst().orElse(null);
    }

    boolean liesWithin(final long from, final long limit)
    {
        return sections.stream().allMatch(section -> section.offset >= from && section.offset <= limit &&
            section.length >= 0 && section.length <= limit - section.offset);
    }

    int size()
    {
        return sections.size();
    }

    boolean isSame(final SectionTable other)
    {
        return sections.equals(other.sections);
    }
}
