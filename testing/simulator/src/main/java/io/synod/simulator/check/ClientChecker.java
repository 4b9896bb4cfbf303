// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import org.agrona.DirectBuffer;

/**
 * Checks clients against the total order of decided commands (invariant I14): a command is sent under only one session
 * and request id until that session has closed without it, the order contains only commands that were sent, and a
 * session reported as closed really is closed.
 */
public final class ClientChecker
{
    private final OrderChecker order;
    private final Map<Long, long[]> nameOf = new HashMap<>();
    private final Set<Long> offered = new HashSet<>();
    private final Set<Long> sessionsEnded = new HashSet<>();

    public ClientChecker(final OrderChecker order)
    {
        this.order = order;
    }

    /** Records a command that may reach a member in memory, and so without {@link #onSent}. */
    public void onOffered(final long command)
    {
        offered.add(command);
    }

    /** Records that a client sends or resends a command. */
    public void onSent(final long sessionId, final long requestId, final DirectBuffer buffer, final int offset)
    {
        final long command = order.numberOf(sessionId, requestId, buffer, offset);
        final long[] name = nameOf.put(command, new long[]{ sessionId, requestId });
        final boolean isFree = name == null || order.isClosed(name[0]) && !order.isInOrder(command);
        // Producers are exempt: they resend in a new session the commands that the previous session did not store.
        Violation.check(
            isFree || name[0] == sessionId && name[1] == requestId || ProducerChecker.isTagged(command), "I14",
            "command {} was sent again under another identity, as session {} and request {}", command, sessionId,
            requestId);
        Violation.check(!sessionsEnded.contains(sessionId), "I14", "command {} was sent in session {}, which has ended",
            command, sessionId);
    }

    /** Forgets the ended sessions after a restore from a backup, because session ids may then be reused. */
    public void restore()
    {
        sessionsEnded.clear();
    }

    public void onSessionBegun(final long sessionId)
    {
        Violation.check(!sessionsEnded.contains(sessionId), "I14", "session {} was opened again after it had ended",
            sessionId);
    }

    /** Called when a client is notified that its session has ended. Checks that the session is closed in the log. */
    public void onSessionEnded(final long sessionId)
    {
        sessionsEnded.add(sessionId);
        Violation.check(
            order.isClosed(sessionId), "I14", "a client was told that session {} has ended, but it is open", sessionId);
    }

    /** Checks that every decided command was sent by a client. */
    public void checkOrder()
    {
        for (long sequence = 1; sequence <= order.commandCount(); sequence++)
        {
            final long command = order.commandAt(sequence);
            Violation.check(nameOf.containsKey(command) || offered.contains(command), "I14",
                "command {} is in the log at sequence {}, but no client sent it", command, sequence);
        }
    }
}
