// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.ReplyInbox;

/**
 * The base class of {@link ClientCore} and {@link SubscriberCore}, which stay connected to all members and send
 * requests to one of them.
 */
abstract class MemberCore implements ReplyInbox
{
    final MemberLinks links;
    final ClientTimes times;
    final Members members;
    long nowNs;

    MemberCore(final MemberLinks links, final ClientTimes times)
    {
        this.links = links;
        this.times = times;
        members = new Members(links, times);
    }

    public final Members members()
    {
        return members;
    }

    @Override
    public final void onOutdatedMember(final int memberId)
    {
        members.onOutdated(memberId);
    }

    @Override
    public void onMachineStuck(final int memberId, final MachineMethod method)
    {
        members.onMachineStuck(memberId, method);
    }

    @Override
    public final void onClusterMembers(final int memberId, final ClusterMembers next)
    {
        members.onClusterMembers(memberId, next);
    }
}
