// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.synod.annotation.Internal;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.MemberStatus;

/** Formats the measurements of the links between members. */
@Internal
public final class LinkFormat
{
    private static final String ROW = "%-7s %10s %8s %12s %14s %12s";
    /** At this round-trip time or more, a small receive buffer noticeably limits the bytes in flight. */
    private static final long DISTANT_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private LinkFormat()
    {
    }

    /** Prints a row for each direction of each link, and a note for each receive buffer that limits a link. */
    public static void print(final PrintWriter out, final List<? extends MemberAnswer> answers)
    {
        final List<? extends MemberAnswer> reporting =
            answers.stream().filter(answer -> answer.status() != null && !answer.status().links.isEmpty()).toList();
        if (reporting.isEmpty())
        {
            return;
        }
        out.println();
        out.println(String.format(ROW, "link", "round trip", "loss", "sent", "retransmitted", "UDP offload"));
        for (final MemberAnswer answer : reporting)
        {
            for (final LinkStatus link : answer.status().links)
            {
                out.println(String.format(ROW, answer.address().memberId() + " -> " + link.peerId(), roundTrip(link),
                    String.format(Locale.ROOT, "%.1f %%", 100 * link.lossRatio()), StatusFormat.bytes(link.sentBytes()),
                    StatusFormat.bytes(link.resentBytes()),
                    link.offloadedBytes() == LinkStatus.NO_OFFLOAD ? "off" : "on"));
            }
        }
        for (final MemberAnswer answer : reporting)
        {
            final int memberId = answer.address().memberId();
            final int limit = receiveBufferLimit(answers, memberId);
            if (limit > 0 && reporting.stream().map(other -> linkTo(other.status(), memberId))
                .anyMatch(link -> link != null && (link.roundTripNs() >= DISTANT_NS || link.lostPerMillion() > 0)))
            {
                out.println("for more throughput, " + bufferAdvice(memberId, limit));
            }
        }
    }

    static String roundTrip(final LinkStatus link)
    {
        return String.format(Locale.ROOT, "%.1f ms", link.roundTripNs() / 1e6);
    }

    static String bufferAdvice(final int memberId, final int limit)
    {
        return "raise net.core.rmem_max on the machine of member " + memberId + " to transport.socketBufferLength " +
            "and restart the member: its receive buffer is limited to " + StatusFormat.bytes(limit);
    }

    /** Returns null if the status is null, or has no such link. */
    static LinkStatus linkTo(final MemberStatus status, final int peerId)
    {
        return status == null ? null :
            status.links.stream().filter(link -> link.peerId() == peerId).findFirst().orElse(null);
    }

    /** The size to which the OS limits a member's receive buffer; 0 if there is no limit, or none is known. */
    static int receiveBufferLimit(final List<? extends MemberAnswer> answers, final int memberId)
    {
        return answers.stream().filter(answer -> answer.address().memberId() == memberId && answer.status() != null)
            .flatMap(answer -> answer.status().links.stream()).mapToInt(LinkStatus::receiveBufferLimit).max().orElse(0);
    }
}
