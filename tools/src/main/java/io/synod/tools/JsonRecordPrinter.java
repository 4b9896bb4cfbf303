// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonGenerator;

import io.synod.journal.InspectedRecord;
import io.synod.journal.JournalDamage;
import io.synod.journal.RecordDescriptor;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.tools.cli.JsonLines;

/** Prints one JSON object per line. Ballots are strings of the form {@code "round.member"}. */
record JsonRecordPrinter(JsonLines lines) implements RecordPrinter
{
    @Override
    public void onRecord(final InspectedRecord record)
    {
        lines.print(json ->
        {
            json.writeStringField("record", JournalNames.recordKind(record.kind()));
            json.writeStringField("file", record.file());
            json.writeNumberField("position", record.position());
            json.writeNumberField("length", record.length());
            json.writeNumberField("life", record.life());
            if (JournalNames.hasEntry(record.kind()))
            {
                writeEntry(json, record);
            }
            else if (record.kind() == RecordDescriptor.PROMISE)
            {
                json.writeStringField("ballot", Ballot.toString(record.entry().ballot()));
            }
            else if (record.kind() == RecordDescriptor.DECIDED_MARK)
            {
                json.writeNumberField("slot", record.entry().slot());
            }
        });
    }

    @Override
    public void onGap(final long position, final long limit)
    {
        lines.print(json ->
        {
            json.writeStringField("record", "gap");
            json.writeNumberField("position", position);
            json.writeNumberField("limit", limit);
        });
    }

    /** Prints one damaged location. Called after all records. */
    void onDamage(final JournalDamage damage)
    {
        lines.print(json ->
        {
            json.writeStringField("damage", damage.kind().name());
            json.writeStringField("file", damage.file());
            json.writeNumberField("position", damage.position());
            json.writeNumberField("limit", damage.limit());
            json.writeStringField("meaning", damage.meaning());
        });
    }

    private static void writeEntry(final JsonGenerator json, final InspectedRecord record) throws IOException
    {
        final Entry entry = record.entry();
        json.writeStringField("entry", JournalNames.entryKind(entry.kind()));
        json.writeNumberField("slot", entry.slot());
        json.writeStringField("ballot", Ballot.toString(entry.ballot()));
        json.writeStringField("originBallot", Ballot.toString(entry.originBallot()));
        json.writeNumberField("chainFrom", record.chainFrom());
        json.writeNumberField("fence", record.recoveryEnd());
        json.writeNumberField("firstSequence", entry.firstSequence());
        json.writeNumberField("commandCount", entry.commandCount());
        json.writeNumberField("timeNs", entry.timeNs());
        json.writeNumberField("epoch", entry.epoch());
        json.writeNumberField("checksum", Integer.toUnsignedLong(entry.checksum()));
        json.writeNumberField("bodyPosition", record.bodyPosition());
        json.writeBooleanField("hasItsBody", record.isBodyIntact());
        if (JournaledCommand.areIn(record))
        {
            JsonLines.writeArray(json, "commands", JournaledCommand.allOf(entry), (item, command) ->
            {
                item.writeNumberField("sequence", command.sequence());
                item.writeNumberField("session", command.sessionId());
                item.writeNumberField("request", command.requestId());
                item.writeNumberField("length", command.length());
                item.writeStringField("prefix", command.prefix());
            });
        }
    }
}
