// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.List;

import io.synod.annotation.Internal;

/**
 * A member's summary of the named logs. It is at most a second old, and its size does not depend on the number of logs.
 *
 * @param logs          the number of logs in this member's copy of the catalog.
 * @param moving        how many of them are being created or moved.
 * @param replicas      the number of replicas on this member.
 * @param leaders       how many of these replicas lead their log.
 * @param troubled      the number of logs that need attention, including those that {@code notes} leaves out.
 * @param subscriptions the number of subscriptions that the replicas serve.
 * @param commands      the number of commands that the replicas have received from clients.
 * @param bytes         the size of the replicas' journals and snapshots.
 * @param notes         the most serious problems and the greatest lags, in the logs that the client may use.
 */
@Internal
public record NamedLogsStatus(
    int logs,
    int moving,
    int replicas,
    int leaders,
    int troubled,
    int subscriptions,
    long commands,
    long bytes,
    List<LogNote> notes)
{
    /** The maximum number of notes. */
    public static final int MAX_NOTES = 20;

    /** Copies the notes. */
    public NamedLogsStatus
    {
        notes = List.copyOf(notes);
    }

    /** Returns a copy with other notes. */
    public NamedLogsStatus withNotes(final List<LogNote> newNotes)
    {
        return new NamedLogsStatus(logs, moving, replicas, leaders, troubled, subscriptions, commands, bytes, newNotes);
    }
}
