// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.environment.NodeEnvironment;
import io.synod.member.peers.RecordedJournal;
import io.synod.protocol.HistoryFault;
import io.synod.protocol.MemberSet;
import io.synod.replica.HistoryCheck;
import io.synod.replica.Replica;
import io.synod.transport.HistoryChannel;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerIdentity;

/** Passes the peers' frames to a replica through its {@link HistoryCheck}, and records and reports what that finds. */
final class HistoryWatch
{
    /** How long a node runs on after its main log has diverged, so that its peers get the notice. */
    private static final long NOTICE_NS = 50_000_000L;

    final PeerAdapter adapter;

    private final NodeEnvironment environment;
    private final Replica replica;
    private final RecordedJournal recorded;
    private final Consumer<Throwable> reports;
    private final HistoryChannel channel;
    private final HistoryCheck check;
    private final boolean isNamed;
    private long reported;
    /** What {@link #work} throws at {@link #stopNs}; null if nothing. The replica gets no input meanwhile. */
    private RuntimeException stop;
    private long stopNs;

    /** Throws if the file {@code node} shows that the journal has gone back. */
    HistoryWatch(final Member member, final Replica replica, final PeerIdentity identity)
    {
        this.replica = replica;
        environment = member.config().environment();
        recorded = member.recorded();
        isNamed = member.config().isNamed();
        reports = member.wiring().reports();
        channel = new HistoryChannel(identity, member.wiring().peers());
        try
        {
            check = new HistoryCheck(replica, channel, recorded.votes(), member.journal().incarnation().digest(),
                member.life() == 1, environment.randomLong());
        }
        catch (final HistoryFault fault)
        {
            throw recorded.refuse(fault);
        }
        adapter = new PeerAdapter(identity, check.inbox());
    }

    void onFrame(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            if (HistoryChannel.takes(templateId))
            {
                channel.onFrame(buffer, offset, length, check);
                reportDiffering();
            }
            else if (adapter.onFrame(buffer, offset, length))
            {
                replica.onTraffic(adapter.senderId());
            }
        }
        catch (final HistoryFault fault)
        {
            stop = recorded.refuse(fault);
            stopNs = environment.nanoTime() + NOTICE_NS;
            if (isNamed || fault.isOutdated())
            {
                throw stop;
            }
        }
    }

    private void reportDiffering()
    {
        final long unreported = check.differing() & ~reported;
        reported = check.differing();
        if (unreported != MemberSet.EMPTY)
        {
            reports.accept(new IllegalStateException("member " + MemberSet.first(unreported) + " has decided other " +
                "commands than this member, which ignores it. A member has probably voted with an outdated journal. " +
                "See docs/operating/troubleshooting.md#outdated-and-diverged-journals"));
        }
    }

    int work(final long nowNs)
    {
        if (stop != null && nowNs - stopNs >= 0)
        {
            throw stop;
        }
        return check.work();
    }

    void close()
    {
        check.close();
    }

    long restNs()
    {
        return check.restNs();
    }
}
