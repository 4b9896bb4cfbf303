// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.function.LongSupplier;

import io.synod.journal.MappedJournal;
import io.synod.member.config.LiveOptions;
import io.synod.member.membership.KnownMembers;
import io.synod.member.storage.TruncatableJournal;
import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.replica.Replica;
import io.synod.retention.TruncatableLog;
import io.synod.server.ClientService;
import io.synod.server.MemberServices;
import io.synod.session.LogState;
import io.synod.transport.client.RequestAdapter;

/** Lets the simulator watch what a replica writes, sends and deletes. The defaults change nothing. */
public interface MemberProbe
{
    MemberProbe NONE = new MemberProbe()
    {
    };

    /** Called first, before any of the member's agents runs. */
    default void onAssembled(final MemberHost host)
    {
    }

    /** Called when the member knows its cluster. Returns the journal that the replica uses. */
    default Journal journal(final MappedJournal journal, final KnownMembers initial)
    {
        return journal;
    }

    default Outbox outbox(final Outbox outbox)
    {
        return outbox;
    }

    /** Returns the snapshot from which the replica starts; both may be null. */
    default LogState snapshot(final LogState stored)
    {
        return stored;
    }

    default TruncatableLog truncations(final MappedJournal journal)
    {
        return new TruncatableJournal(journal, new Entry());
    }

    /** Returns the position up to which the replica may treat its records as durable. */
    default long durablePosition(final MappedJournal journal)
    {
        return journal.durablePosition();
    }

    /** Returns the options that the member uses. The simulator's intervals are beyond what options allow. */
    default LiveOptions options(final LiveOptions fitted)
    {
        return fitted;
    }

    /** Returns the last slot that the applier may apply. */
    default LongSupplier applicable(final LongSupplier decidedThrough)
    {
        return decidedThrough;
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
