// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.journal.MappedJournal;
import io.synod.member.config.LiveOptions;
import io.synod.member.membership.KnownMembers;
import io.synod.member.storage.TruncatableJournal;
import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.retention.TruncatableLog;
import io.synod.session.LogState;

/**
 * Where a member meets its disk, its network and its threads. The defaults are production's. The simulator wraps the
 * ports to inject crashes, and uses the limits to delay progress, which they cannot advance.
 */
public interface MemberPorts
{
    MemberPorts PRODUCTION = new MemberPorts()
    {
    };

    default MemberProbe probe()
    {
        return MemberProbe.NONE;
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

    /** Returns the options that the member uses. The simulator's intervals are beyond what options allow. */
    default LiveOptions options(final LiveOptions fitted)
    {
        return fitted;
    }

    /** The replica learns of no durable record beyond this position. */
    default long durableLimit()
    {
        return Long.MAX_VALUE;
    }

    /** The applier applies no slot after this one. */
    default long applyLimit()
    {
        return Long.MAX_VALUE;
    }
}
