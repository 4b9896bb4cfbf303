// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.util.function.BooleanSupplier;

import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.driver.LossyEndpoints;

/** Makes the sockets of a member's Aeron media driver drop all datagrams on cut links. */
record LossySockets(CutLinks links, int memberId, MemberAddresses members)
{
    /**
     * Applies to every media driver that this process starts from now on. All members must have different ports. The
     * state of the link is looked up for each datagram.
     */
    static void install(final CutLinks links, final int memberId, final MemberAddresses members)
    {
        final LossySockets sockets = new LossySockets(links, memberId, members);
        LossyEndpoints.install(port -> sockets.linkTo(sockets.partyAt(port)), sockets.linkTo(CutLinks.CLIENTS));
    }

    private BooleanSupplier linkTo(final int party)
    {
        return () -> links.isCut(memberId, party);
    }

    private int partyAt(final int port)
    {
        final int[] party = {CutLinks.CLIENTS};
        members.forEach(member -> party[0] = member.port() == port ? member.memberId() : party[0]);
        return party[0];
    }
}
