// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;

import io.synod.protocol.Entry;
import io.synod.transport.client.CommandsInbox;

/** A part of an entry. */
record EntryPart(Entry entry, int partOffset, int length) implements CommandsInbox.CommandsPart
{
    @Override
    public long firstSequence()
    {
        return entry.firstSequence();
    }

    @Override
    public long timeNs()
    {
        return entry.timeNs();
    }

    @Override
    public int commandCount()
    {
        return entry.commandCount();
    }

    @Override
    public int totalLength()
    {
        return entry.length();
    }

    @Override
    public DirectBuffer buffer()
    {
        return entry.buffer();
    }

    @Override
    public int offset()
    {
        return entry.offset() + partOffset;
    }
}
