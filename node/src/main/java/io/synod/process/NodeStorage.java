// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.agrona.CloseHelper;

import io.synod.clock.ClusterClock;
import io.synod.environment.NodeEnvironment;
import io.synod.journal.MappedJournal;
import io.synod.member.MemberHost;
import io.synod.member.config.MemberConfig;
import io.synod.member.peers.NodeRecords;

/** What a node reads before it opens a socket: the main log's journal, and the file {@code node} with its clock. */
public record NodeStorage(MappedJournal journal, NodeRecords records, ClusterClock clock)
{
    /** Fails if the directory is in use, damaged or outdated. The caller closes the journal. */
    public static NodeStorage open(final MemberConfig config)
    {
        // Open the journal first: its lock keeps a second process away from the other files.
        final MappedJournal journal = MemberHost.openJournal(config, null, false);
        try
        {
            final NodeEnvironment environment = config.environment();
            final ClusterClock clock = new ClusterClock(config.memberId(), environment, environment.newWallClock());
            return new NodeStorage(journal, new NodeRecords(config.directory(), journal.incarnation().digest(),
                journal.life(), clock.unchecked(), (int)environment.randomLong(), environment.nanoTime()), clock);
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(journal);
            throw ex;
        }
    }
}
