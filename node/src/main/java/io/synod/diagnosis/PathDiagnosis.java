// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;

import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.MemberStatus;

/** Finds links that work, but badly: they lose much of their traffic, or drop long datagrams. */
record PathDiagnosis(List<MemberAnswer> before, List<MemberAnswer> now, List<Symptom> symptoms)
{
    /**
     * The loss at which a link is reported. It is above the loss that congestion control causes on a saturated link.
     */
    private static final int HEAVY_LOSS_PERCENT = 10;
    private static final long MIN_SAMPLE_BYTES = 64 << 10;

    void diagnose()
    {
        for (int i = 0; i < now.size(); i++)
        {
            final MemberStatus status = now.get(i).status();
            final int memberId = now.get(i).address().memberId();
            for (final LinkStatus link : status == null ? List.<LinkStatus>of() : status.links)
            {
                checkMtu(memberId, link);
                checkLoss(memberId, LinkFormat.linkTo(before.get(i).status(), link.peerId()), link);
            }
        }
    }

    private void checkMtu(final int memberId, final LinkStatus link)
    {
        if (link.reducedMtuLength() > 0)
        {
            symptoms.add(new Symptom(
                "the path from member " + memberId + " to member " + link.peerId() + " drops long datagrams",
                "its MTU is too small for transport.mtuLength; each new stream stalls briefly, and then uses " +
                    "shorter datagrams",
                "set transport.mtuLength=" + link.reducedMtuLength() + " on the members, and on clients that use " +
                    "this path; or raise the MTU of the VPN or overlay network"));
        }
    }

    /** Judges only the traffic between the two polls, so that an outage that has ended is not reported. */
    private void checkLoss(final int memberId, final LinkStatus earlier, final LinkStatus link)
    {
        final long sent = earlier == null ? 0 : link.sentBytes() - earlier.sentBytes();
        final long percent = sent < MIN_SAMPLE_BYTES ? 0 : 100 * (link.resentBytes() - earlier.resentBytes()) / sent;
        if (percent >= HEAVY_LOSS_PERCENT)
        {
            final int limit = LinkFormat.receiveBufferLimit(now, link.peerId());
            symptoms.add(new Symptom(
                percent + " % of the bytes from member " + memberId + " to member " + link.peerId() +
                    " are retransmissions",
                "the link loses datagrams, so throughput is low and commands are delayed; its round trip is " +
                    LinkFormat.roundTrip(link),
                (limit == 0 ? "" : LinkFormat.bufferAdvice(link.peerId(), limit) + "; ") +
                    "check the network between them, and whether member " + link.peerId() + " is short of CPU"));
        }
    }
}
