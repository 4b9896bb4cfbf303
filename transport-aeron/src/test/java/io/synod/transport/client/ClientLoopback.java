// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.lang.reflect.InvocationHandler;
import java.nio.ByteOrder;
import java.util.Map;

import org.agrona.DirectBuffer;

import io.synod.protocol.CommandList;
import io.synod.protocol.Entry;
import io.synod.transport.Calls;

/** What the codecs have to amount to: every message arrives, as it was sent, by a plain call. */
final class ClientLoopback
{
    private ClientLoopback()
    {
    }

    static Outboxes to(final Inboxes inbox)
    {
        return to(inbox, ClientFrames.VERSION);
    }

    /** From a client that speaks this version. */
    static Outboxes to(final Inboxes inbox, final int version)
    {
        final InvocationHandler answers = (proxy, method, said) ->
            Calls.pass(method, Inboxes.class, inbox, ClientFrames.MEMBER, said);
        return new Outboxes(
            Calls.to(RequestOutbox.class, (proxy, method, said) -> switch (method.getName())
            {
                case "sendDisconnect" -> Calls.pass(method, Inboxes.class, inbox, ClientFrames.CONNECTION);
                case "sendConnect" -> Calls.pass(method, Inboxes.class, inbox, ClientFrames.CONNECTION,
                    said[0], said[1], said[2], version);
                case "sendAppendBatch" ->
                    append(inbox, (long)said[0], (long)said[1], (DirectBuffer)said[2], (int)said[3], (int)said[4]);
                case "sendAppendWide" -> !inbox.onAppendWide(ClientFrames.CONNECTION, (long)said[0], (long)said[2],
                    CommandList.count((DirectBuffer)said[3], (int)said[4], (int)said[5])) ||
                    append(inbox, (long)said[0], (long)said[1], (DirectBuffer)said[3], (int)said[4], (int)said[5]);
                case "sendAppendTagged" -> inbox.onAppendTagged(ClientFrames.CONNECTION,
                    (long)said[0], (long)said[1], (DirectBuffer)said[4], (int)said[5], (int)said[6]);
                default -> Calls.pass(method, Inboxes.class, inbox, ClientFrames.CONNECTION, said);
            }),
            Calls.to(ReplyOutbox.class, answers),
            Calls.to(CommandsOutbox.class, (proxy, method, said) -> method.getName().equals("sendCommands") ?
                inbox.onCommands(ClientFrames.MEMBER, (long)said[0], part((Entry)said[1], (int)said[2], (int)said[3])) :
                Calls.pass(method, Inboxes.class, inbox, ClientFrames.MEMBER, said)),
            Calls.to(BackupOutbox.class, answers));
    }

    private static boolean append(
        final Inboxes inbox,
        final long sessionId,
        final long requestId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        long next = requestId;
        for (int at = offset; at < offset + length; at += 4 + buffer.getInt(at, ByteOrder.LITTLE_ENDIAN))
        {
            inbox.onAppend(ClientFrames.CONNECTION, sessionId, next++, buffer, at + 4,
                buffer.getInt(at, ByteOrder.LITTLE_ENDIAN));
        }
        return true;
    }

    private static CommandsInbox.CommandsPart part(final Entry entry, final int partOffset, final int partLength)
    {
        final Map<String, Object> values = Map.of(
            "firstSequence", entry.firstSequence(),
            "timeNs", entry.timeNs(),
            "commandCount", entry.commandCount(),
            "totalLength", entry.length(),
            "partOffset", partOffset,
            "buffer", entry.buffer(),
            "offset", entry.offset() + partOffset,
            "length", partLength);
        return Calls.to(CommandsInbox.CommandsPart.class, (proxy, method, none) -> values.get(method.getName()));
    }
}
