// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Where each section of a file begins and how long it is, in the order in which they were written. */
final class SectionTable
{
    private static final int ENTRY_LENGTH = 20;

    /** As many as one piece can list, rounded down. */
    static final int MAX_SECTIONS = 3_000;

    /** All bytes of one section; its first piece begins at the offset. */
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

    /** Adds the body of a piece to its section, which begins with it if the last piece was of another one. */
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
        for (final Section section : sections)
        {
            if (section.id == id)
            {
                return section;
            }
        }
        return null;
    }

    /** Whether every section starts and ends in {@code [from, limit]}. */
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
