// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;
import io.synod.tree.TreeRequest.Origin;

/**
 * One step of a {@link TreeMachine}: a command that was applied, or the expiry of sessions and nodes.
 *
 * @param view    the tree after the step.
 * @param origin  of the command; null if there was none.
 * @param error   one of {@link TreeError}, for the command as a whole.
 * @param results of each change of the command; empty for other steps.
 * @param changes what watchers are told.
 * @param session the one that the step has opened, moved or ended; null if there is none.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record Applied(
    TreeView view, Origin origin, int error, List<OpResult> results, List<NodeChange> changes, SessionState session)
{
    /**
     * A session now. Connections with another attachment have lost it; that is 0 once the session has ended.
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
