// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.synod.member.MemberMetrics;
import io.synod.member.Metric;
import io.synod.member.Metric.Unit;
import io.synod.member.Release;
import io.synod.process.NodeProcess;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.LinkStatus;

/** Everything that {@link Metric} lists, and what is kept beside, for Prometheus. What is not known now is left out. */
final class MemberNumbers
{
    private static final String ELECTIONS = "ELECTIONS_";

    private MemberNumbers()
    {
    }

    static String of(final int memberId, final NodeProcess process)
    {
        final MemberMetrics metrics = process.member().metrics();
        final MetricsPage page = new MetricsPage()
            .begin("gauge", "synod_info", "Always 1. The labels identify the member and its release.")
            .add("member=\"" + memberId + "\",release=\"" + Release.NAME + '"', 1);
        for (final Metric metric : Metric.values())
        {
            if (!metric.name().startsWith(ELECTIONS))
            {
                add(metric, metrics, page);
            }
        }
        page.begin("counter", "synod_elections_total", "Elections that this member has won, by cause.");
        for (final Metric metric : Metric.values())
        {
            if (metric.name().startsWith(ELECTIONS))
            {
                page.add("cause=\"" + metric.name().substring(ELECTIONS.length()).toLowerCase(Locale.ROOT) + '"',
                    metrics.get(metric));
            }
        }
        addAlarms(metrics, page);
        page.gauge("synod_stalled_seconds", "How long the replica thread has been stalled.",
            TimeUnit.NANOSECONDS.toMillis(process.stalledNs()) / 1000.0);
        page.begin("histogram", "synod_disk_force_seconds", "Duration of the journal's fsync calls.")
            .add("", metrics.forceTimes());
        page.begin("histogram", "synod_command_seconds",
            "Time from the arrival of a command at this leader until it is decided and acknowledged.")
            .add("", metrics.commandTimes());
        page.begin("histogram", "synod_peer_round_seconds",
            "Time until a peer has accepted an entry of this leader: network round trip plus the peer's fsync.");
        final long peers = MemberSet.without(metrics.get(Metric.MEMBERS), memberId);
        for (int id = MemberSet.first(peers); id != MemberSet.NOBODY; id = MemberSet.next(peers, id))
        {
            page.add("peer=\"" + id + "\",", metrics.roundTimes(id));
        }
        addLinks(metrics.links(), page);
        return page.process().toString();
    }

    private static void addLinks(final List<LinkStatus> links, final MetricsPage page)
    {
        page.begin("gauge", "synod_link_round_trip_seconds", "Recent average network round-trip time to a peer.");
        addEach(links, link -> link.roundTripNs() / 1e9, page);
        page.begin("gauge", "synod_link_loss_ratio", "Share of the recent bytes to a peer that were lost.");
        addEach(links, LinkStatus::lossRatio, page);
        page.begin("counter", "synod_link_sent_bytes_total", "Bytes sent to a peer, including retransmissions.");
        addEach(links, LinkStatus::sentBytes, page);
        page.begin("counter", "synod_link_retransmitted_bytes_total", "Bytes retransmitted to a peer.");
        addEach(links, LinkStatus::resentBytes, page);
    }

    private static void addEach(
        final List<LinkStatus> links, final Function<LinkStatus, Number> value, final MetricsPage page)
    {
        links.forEach(link -> page.add("peer=\"" + link.peerId() + '"', value.apply(link)));
    }

    private static void add(final Metric metric, final MemberMetrics metrics, final MetricsPage page)
    {
        final long value = metrics.get(metric);
        page.begin(metric.unit() == Unit.TOTAL ? "counter" : "gauge", metric.prometheusName(), metric.help());
        if (metric.unit() == Unit.MEMBERS)
        {
            final long members = metrics.get(Metric.MEMBERS);
            for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
            {
                page.add("peer=\"" + id + '"', MemberSet.contains(value, id) ? 1 : 0);
            }
        }
        else if (metric.unit() == Unit.TIME && value > 0)
        {
            page.add(value / 1000.0);
        }
        else if (metric.unit() != Unit.TIME && value >= 0)
        {
            page.add(value);
        }
    }

    /** What {@code synod doctor} says of this member, for alerts. */
    private static void addAlarms(final MemberMetrics metrics, final MetricsPage page)
    {
        page.begin("gauge", "synod_alarm", "1 while the member has this problem. Run 'synod doctor' for details.");
        for (final AlarmKind kind : AlarmKind.values())
        {
            page.add("kind=\"" + kind.name().toLowerCase(Locale.ROOT) + '"', metrics.alarms().isRaised(kind) ? 1 : 0);
        }
    }
}
