// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.lang.reflect.InvocationHandler;
import java.util.Map;

import io.synod.protocol.AppendRequest;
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
        final InvocationHandler answers = (proxy, method, said) -> said[0] instanceof MemberState state ?
            Calls.pass(method, Inboxes.class, inbox, ClientFrames.MEMBER, state.version(version)) :
            Calls.pass(method, Inboxes.class, inbox, ClientFrames.MEMBER, said);
        return new Outboxes(
            Calls.to(RequestOutbox.class, (proxy, method, said) -> switch (method.getName())
            {
                case "sendDisconnect" -> Calls.pass(method, Inboxes.class, inbox, ClientFrames.CONNECTION);
                case "sendConnect" -> Calls.pass(method, Inboxes.class, inbox, ClientFrames.CONNECTION,
                    said[0], said[1], said[2], version);
                case "sendAppend" -> append(inbox, (AppendRequest)said[0]);
                default -> Calls.pass(method, Inboxes.class, inbox, ClientFrames.CONNECTION, said);
            }),
            Calls.to(ReplyOutbox.class, answers),
            Calls.to(CommandsOutbox.class, (proxy, method, said) -> method.getName().equals("sendCommands") ?
                inbox.onCommands(ClientFrames.MEMBER, (long)said[0], part((Entry)said[1], (int)said[2], (int)said[3])) :
                Calls.pass(method, Inboxes.class, inbox, ClientFrames.MEMBER, said)),
            Calls.to(BackupOutbox.class, answers));
    }

    private static boolean append(final Inboxes inbox, final AppendRequest request)
    {
        if (request.oldestRequestId() != 0)
        {
            inbox.onAppendWide(
                ClientFrames.CONNECTION, request.sessionId(), request.oldestRequestId(), request.count());
        }
        if (request.isAtomic())
        {
            return inbox.onAppend(ClientFrames.CONNECTION, request);
        }
        int at = request.offset();
        for (long id = request.firstRequestId(); id <= request.lastRequestId(); id++)
        {
            final int length = CommandList.HEAD_LENGTH + CommandList.lengthAt(request.buffer(), at);
            inbox.onAppend(ClientFrames.CONNECTION, new AppendRequest().begin(request.sessionId(), id, request.flags())
                .commands(request.buffer(), at, length, 1));
            at += length;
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
