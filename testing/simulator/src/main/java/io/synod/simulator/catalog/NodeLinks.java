// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import io.synod.protocol.MemberSet;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimLinks;

/** A client's links to one log of {@link WholeNodes}. They fail when the links of the client's node do. */
final class NodeLinks
{
    final SimLinks all;
    private final WholeNodes whole;
    private final SimCluster log;
    private final int nodeId;
    private long cut;
    private boolean isCalm;

    /** {@code onArrival} runs whenever the client has something to poll. */
    NodeLinks(final WholeNodes whole, final int logId, final int nodeId, final Runnable onArrival)
    {
        this.whole = whole;
        this.nodeId = nodeId;
        log = whole.log(logId);
        all = log.clients.newLinks(whole.random);
        all.onArrival(onArrival);
    }

    boolean isOf(final SimCluster formation)
    {
        return log.equals(formation);
    }

    /** Applies the current state of the network to these links. Call this before each poll. */
    void followNetwork()
    {
        if (whole.isHealed && !isCalm)
        {
            isCalm = true;
            all.calm();
        }
        for (int peer = 0; peer < whole.machines.size(); peer++)
        {
            final boolean isCut = !whole.isLinked(nodeId, peer);
            if (isCut != MemberSet.contains(cut, peer))
            {
                cut ^= MemberSet.of(peer);
                final Runnable change = isCut ? all.link(peer)::cut : all.link(peer)::heal;
                change.run();
            }
        }
    }
}
