// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.PrintWriter;
import java.time.Instant;

import io.synod.CommandHandler;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.JsonLines;

/** Prints the commands of the log, one per line. */
interface CommandPrinter extends CommandHandler
{
    static CommandPrinter text(final PrintWriter out)
    {
        return (sequence, timeNs, sessionId, buffer, offset, length) -> out.println(
            sequence + "  " + Instant.ofEpochSecond(0, timeNs) + "  " +
                CommandText.escaped(CommandText.bytes(buffer, offset, length)));
    }

    /** Prints one JSON object per line. A non-UTF-8 command has the field {@code base64}, not {@code text}. */
    static CommandPrinter json(final PrintWriter out)
    {
        final JsonLines lines = new JsonLines(out);
        return (sequence, timeNs, sessionId, buffer, offset, length) -> lines.print(json ->
        {
            final byte[] bytes = CommandText.bytes(buffer, offset, length);
            final String text = CommandText.textOf(bytes);
            json.writeNumberField("sequence", sequence);
            json.writeNumberField("timeNs", timeNs);
            json.writeNumberField("session", sessionId);
            if (text == null)
            {
                json.writeBinaryField("base64", bytes);
            }
            else
            {
                json.writeStringField("text", text);
            }
        });
    }
}
