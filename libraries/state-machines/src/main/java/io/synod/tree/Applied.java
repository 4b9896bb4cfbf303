// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;
import io.synod.tree.TreeRequest.Origin;

/**
 * The outcome of one <em>step</em> of a {@link TreeMachine}: a command, or the expiry of sessions or nodes.
 *
 * @param view    the tree after the step.
 * @param origin  identifies the sender of the command; null if there was no command.
 * @param error   a {@link TreeError} code for the command as a whole.
 * @param results one result per operation of the command; empty for other steps.
 * @param changes the events for watchers.
 * @param session the session that the step opened, moved to another connection, or ended; null if none.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record Applied(
    TreeView view, Origin origin, int error, List<OpResult> results, List<NodeChange> changes, SessionState session)
{
    /**
     * A session's current state. The <em>attachment</em> is a number that identifies the connection that owns the
     * session. A connection with a different attachment has lost the session. The attachment is 0 once the session has
     * ended.
     *
     * @hidden
     */
    public record SessionState(long id, int timeoutMs, long attachment)
    {
        static SessionState ended(final long id)
        {
            return new SessionState(id, 0, 0);
        }
    }
}
