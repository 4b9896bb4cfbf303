// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.synod.member.MemberMetrics;
import io.synod.member.Metric;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Probe;
import io.synod.transport.aeron.ProbeResponder;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.keys.Keys;

/**
 * Finds out in which direction a link is cut. Aeron sends nothing to a member that does not acknowledge, so neither of
 * the two hears the other. But each sends probes to peers that it does not hear: a member that gets a peer's probes,
 * and no reply to its own, knows that what it sends is lost.
 */
final class LinkWatch
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    /** A peer that does not hear this member asks in each interval. Longer ago, the link may have been whole. */
    private static final long RECENT_NS = INTERVAL_NS * 3 / 2;
    private static final int TIMEOUT_MS = 300;

    private final int memberId;
    private final MemberAddresses members;
    private final MemberMetrics metrics;
    private final Supplier<Keys> keys;
    private final ProbeResponder probes;
    private final CallQueue calls;
    private long lookedNs;
    /** What was lost at the last attempt: a member that has just started is late to reply. */
    private String lostBefore = "";

    /** {@code keys} supplies the cluster's current keys, or null if it has none. */
    LinkWatch(
        final int memberId,
        final MemberAddresses members,
        final Supplier<Keys> keys,
        final MemberMetrics metrics,
        final ProbeResponder probes,
        final CallQueue calls)
    {
        this.memberId = memberId;
        this.members = members;
        this.keys = keys;
        this.metrics = metrics;
        this.probes = probes;
        this.calls = calls;
        lookedNs = System.nanoTime();
    }

    void look(final long nowNs)
    {
        if (nowNs - lookedNs >= INTERVAL_NS)
        {
            lookedNs = nowNs;
            final long silent = MemberSet.without(members.members(), memberId) & ~metrics.get(Metric.HEARS);
            if (silent == MemberSet.EMPTY)
            {
                metrics.alarms().clear(AlarmKind.LINK_ONE_WAY);
            }
            else
            {
                calls.add(() -> ask(silent));
            }
        }
    }

    private void ask(final long silent)
    {
        final StringJoiner lost = new StringJoiner(", ");
        for (int peer = MemberSet.first(silent); peer != MemberSet.NOBODY; peer = MemberSet.next(silent, peer))
        {
            final boolean isSilent =
                Probe.ask(members.address(peer), keys.get(), memberId, TIMEOUT_MS).reach() == Probe.Reach.SILENT;
            if (isSilent && probes.wasAskedBy(peer, RECENT_NS))
            {
                lost.add(Integer.toString(peer));
            }
        }
        final boolean isSure = lost.length() > 0 && lost.toString().equals(lostBefore);
        lostBefore = lost.toString();
        if (!isSure)
        {
            metrics.alarms().clear(AlarmKind.LINK_ONE_WAY);
        }
        else
        {
            metrics.alarms().raise(AlarmKind.LINK_ONE_WAY,
                "what it sends to member " + lost + " is lost, and what comes from there arrives");
        }
    }

    void close()
    {
        calls.close();
    }
}
