// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import org.agrona.DirectBuffer;

import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.RecordView;

/** Finds the key of a command in {@link RecordFormat}, without copying the record. */
final class RecordKey
{
    int offset;
    int length;
    boolean isTombstone;

    private final RecordView record = new RecordView();

    /** Returns false if the record has no key, or if {@link RecordFormat#decode} would reject the command. */
    boolean find(final DirectBuffer command)
    {
        final boolean isRecord = record.find(command, 0, command.capacity());
        offset = record.keyOffset();
        length = record.keyLength();
        isTombstone = record.valueLength() < 0;
        return isRecord && length >= 0;
    }
}
