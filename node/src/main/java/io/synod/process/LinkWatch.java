// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Probe;
import io.synod.transport.aeron.ProbeResponder;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.UnknownSecrets;

/**
 * Detects one-way link failures. Aeron sends nothing to a member that does not acknowledge, so neither side hears the
 * other. But each member probes its silent peers. One that receives a peer's probes, and no reply to its own, knows
 * that its outgoing datagrams are lost. This class also detects a silent peer that uses an unknown secret.
 */
final class LinkWatch
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    /** A peer that does not hear this member probes it in each interval. An older probe may predate the failure. */
    private static final long RECENT_NS = INTERVAL_NS * 3 / 2;
    private static final int TIMEOUT_MS = 300;

    private final int memberId;
    private final MemberAddresses members;
    private final MemberMetrics metrics;
    private final Supplier<Keys> keys;
    private final ProbeResponder probes;
    private final UnknownSecrets unknownSecrets;
    private final CallQueue calls;
    private long lookedNs;
    /**
     * The previous attempt's result. A result is reported only if it repeats, because a member that has just started
     * replies late.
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
        keys = driver::keys;
        probes = driver.probes();
        unknownSecrets = driver.unknownSecrets();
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
                Probe.ask(members.address(peer), keys.get(), memberId, TIMEOUT_MS).reach() == Probe.Reach.SILENT;
            unanswered = isSilent ? MemberSet.with(unanswered, peer) : unanswered;
            if (isSilent && probes.wasAskedBy(peer, RECENT_NS))
            {
                lost.add(Integer.toString(peer));
            }
        }
        reportUnknownSecrets(unanswered & ~metrics.get(Metric.HEARS));
        final boolean isSure = lost.length() > 0 && lost.toString().equals(lostBefore);
        lostBefore = lost.toString();
        if (!isSure)
        {
            metrics.alarms().clear(AlarmKind.LINK_ONE_WAY);
        }
        else
        {
            metrics.alarms().raise(AlarmKind.LINK_ONE_WAY,
                "datagrams to member " + lost + " are lost, but datagrams from there arrive");
        }
    }

    /** Checks whether the hosts of peers that ignore probes send datagrams with a secret that this member lacks. */
    private void reportUnknownSecrets(final long peers)
    {
        final StringJoiner cause = new StringJoiner(", ", "", ", which this member's key file does not have");
        long found = MemberSet.EMPTY;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            final InetAddress host = new InetSocketAddress(members.address(peer).host(), 0).getAddress();
            final OptionalInt secretId = unknownSecrets.usedBy(host, System.nanoTime() - 2 * INTERVAL_NS);
            if (secretId.isPresent())
            {
                found = MemberSet.with(found, peer);
                cause.add(String.format("the host of member %d uses secret %08x", peer, secretId.getAsInt()));
            }
        }
        metrics.set(Metric.UNKNOWN_SECRET, found);
        if (found == MemberSet.EMPTY)
        {
            metrics.alarms().clear(AlarmKind.UNKNOWN_SECRET);
        }
        else
        {
            metrics.alarms().raise(AlarmKind.UNKNOWN_SECRET, cause.toString());
        }
    }

    void close()
    {
        calls.close();
    }
}
