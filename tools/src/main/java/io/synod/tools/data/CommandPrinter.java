// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.PrintWriter;
import java.time.Instant;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.support.Buffers;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.JsonLines;
import io.synod.topics.format.TransactionTag;

/** Prints the commands of the log, one per line. */
interface CommandPrinter extends CommandHandler
{
    /**
     * A command without the header of a Kafka transaction.
     *
     * @param transaction identifies it; null for none.
     * @param marker      {@code commit} or {@code abort}; null unless the command is a marker.
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Shown(String transaction, String marker, byte[] bytes)
    {
        static Shown plain(final DirectBuffer buffer, final int offset, final int length)
        {
            return new Shown(null, null, Buffers.copy(buffer, offset, length));
        }

        static Shown inPartition(final DirectBuffer buffer, final int offset, final int length)
        {
            final boolean isMarker = TransactionTag.isMarker(buffer, offset, length);
            if (!isMarker && !TransactionTag.isTagged(buffer, offset, length))
            {
                return plain(buffer, offset, length);
            }
            final TransactionTag tag = TransactionTag.read(buffer, offset);
            final String name = tag.producerId() + "/" + tag.epoch() + "/" + tag.number();
            return isMarker ?
                new Shown(name, TransactionTag.isCommit(buffer, offset) ? "commit" : "abort", new byte[0]) :
                new Shown(name, null,
                Buffers.copy(buffer, offset + TransactionTag.LENGTH, length - TransactionTag.LENGTH));
        }

        private String label()
        {
            if (transaction == null)
            {
                return "";
            }
            return marker == null ? "[transaction " + transaction + "] " : "[" + marker + " " + transaction + "]";
        }
    }

    /** Chooses how a log's commands are shown. */
    @FunctionalInterface
    interface View
    {
        Shown of(DirectBuffer buffer, int offset, int length);
    }

    static CommandPrinter text(final PrintWriter out, final View view)
    {
        return (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            final Shown shown = view.of(buffer, offset, length);
            final byte[] subject = subjectOf(buffer);
            out.println(sequence + "  " + Instant.ofEpochSecond(0, timeNs) + "  " +
                (subject.length == 0 ? "" : "[subject " + CommandText.escaped(subject) + "] ") + shown.label() +
                CommandText.escaped(shown.bytes));
        };
    }

    /** Prints one JSON object per line. A non-UTF-8 command has the field {@code base64}, not {@code text}. */
    static CommandPrinter json(final PrintWriter out, final View view)
    {
        final JsonLines lines = new JsonLines(out);
        return (sequence, timeNs, sessionId, buffer, offset, length) -> lines.print(json ->
        {
            final Shown shown = view.of(buffer, offset, length);
            final String text = CommandText.textOf(shown.bytes);
            json.writeNumberField("sequence", sequence);
            json.writeNumberField("timeNs", timeNs);
            json.writeNumberField("session", sessionId);
            if (subjectOf(buffer).length > 0)
            {
                json.writeStringField("subject", CommandText.textOf(subjectOf(buffer)));
            }
            if (shown.transaction != null)
            {
                json.writeStringField("transaction", shown.transaction);
            }
            if (shown.marker != null)
            {
                json.writeStringField("marker", shown.marker);
            }
            else if (text == null)
            {
                json.writeBinaryField("base64", shown.bytes);
            }
            else
            {
                json.writeStringField("text", text);
            }
        });
    }

    private static byte[] subjectOf(final DirectBuffer buffer)
    {
        final DirectBuffer subject = CommandHandler.subjectOf(buffer);
        return Buffers.copy(subject, 0, subject.capacity());
    }
}
