// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Probe;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.AlarmKind;

/**
 * Detects one-way link failures. They look like total failures, because Aeron sends nothing to a member that does not
 * acknowledge. So each member probes its silent peers outside Aeron. A member that receives a peer's probes, but no
 * reply to its own, knows that its outgoing datagrams are lost. This class also detects a peer that is silent because
 * it encrypts with a secret that this member's key file lacks.
 */
final class LinkWatch
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    /**
     * A probe received from a peer within this time shows that the peer's datagrams still arrive. A peer that does not
     * hear this member sends a probe once per interval, so after a longer gap the link may have failed.
     */
    private static final long RECENT_NS = INTERVAL_NS * 3 / 2;
    private static final int TIMEOUT_MS = 300;

    private final int memberId;
    private final MemberAddresses members;
    private final MemberMetrics metrics;
    private final TransportDriver driver;
    private final CallQueue calls;
    private long checkedNs;
    /**
     * The peers that the previous check found unreachable. They are reported only if the next check agrees, because a
     * starting member replies late.
     */
    private String lostBefore = "";

    LinkWatch(
        final int memberId,
        final MemberAddresses members,
        final TransportDriver driver,
        final MemberMetrics metrics,
        final CallQueue calls)
    {
        this.memberId = memberId;
        this.members = members;
        this.metrics = metrics;
        this.driver = driver;
        this.calls = calls;
        checkedNs = System.nanoTime();
    }

    void check(final long nowNs)
    {
        if (nowNs - checkedNs >= INTERVAL_NS)
        {
            checkedNs = nowNs;
            final long silent = MemberSet.without(members.members(), memberId) & ~metrics.get(Metric.HEARS);
            if (silent == MemberSet.EMPTY)
            {
                metrics.alarms().clear(AlarmKind.LINK_ONE_WAY);
                reportUnknownSecrets(MemberSet.EMPTY);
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
        long unanswered = MemberSet.EMPTY;
        for (int peer = MemberSet.first(silent); peer != MemberSet.NOBODY; peer = MemberSet.next(silent, peer))
        {
            final boolean isSilent =
                Probe.ask(members.address(peer), driver.keys(), memberId, TIMEOUT_MS).reach() == Probe.Reach.SILENT;
            unanswered = isSilent ? MemberSet.with(unanswered, peer) : unanswered;
            if (isSilent && driver.probes().wasAskedBy(peer, RECENT_NS))
            {
                lost.add(Integer.toString(peer));
            }
        }
        reportUnknownSecrets(unanswered & ~metrics.get(Metric.HEARS));
        final boolean isSure = lost.length() > 0 && lost.toString().equals(lostBefore);
        lostBefore = lost.toString();
        metrics.alarms().set(AlarmKind.LINK_ONE_WAY,
            isSure ? "datagrams to member " + lost + " are lost, but datagrams from there arrive" : null);
    }

    /** Raises an alarm if the host of one of these silent peers uses a secret that this member lacks. */
    private void reportUnknownSecrets(final long peers)
    {
        final StringJoiner cause = new StringJoiner(", ", "", ", which this member's key file does not have");
        long found = MemberSet.EMPTY;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            final InetAddress host = new InetSocketAddress(members.address(peer).host(), 0).getAddress();
            final OptionalInt secretId = driver.unknownSecrets().usedBy(host, System.nanoTime() - 2 * INTERVAL_NS);
            if (secretId.isPresent())
            {
                found = MemberSet.with(found, peer);
                cause.add(String.format("the host of member %d uses secret %08x", peer, secretId.getAsInt()));
            }
        }
        metrics.set(Metric.UNKNOWN_SECRET, found);
        metrics.alarms().set(AlarmKind.UNKNOWN_SECRET, found == MemberSet.EMPTY ? null : cause.toString());
    }

    void close()
    {
        calls.close();
    }
}
