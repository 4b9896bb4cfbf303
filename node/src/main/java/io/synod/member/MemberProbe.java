// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.replica.Replica;
import io.synod.server.ClientService;
import io.synod.server.MemberServices;
import io.synod.transport.client.RequestAdapter;

/** Lets the simulator observe a member. No method returns anything: what it substitutes is in {@link MemberPorts}. */
public interface MemberProbe
{
    MemberProbe NONE = new MemberProbe()
    {
    };

    /** Called first, before any of the member's agents runs. */
    default void onAssembled(final MemberHost host)
    {
    }

    /** Called when the replica has replayed its journal, before its first step. */
    default void onReplica(
        final Replica replica, final ClientService service, final RequestAdapter input, final MemberServices services)
    {
    }

    /** Called in each step after the replica has worked, before clients and the state machine learn the result. */
    default void afterReplica(final long nowNs)
    {
    }
}
