// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;

import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberStatus;

/** Finds broken links. Each member reports which members it hears, and which members its peers hear. */
record LinkDiagnosis(List<MemberAnswer> answers, MemberLists lists, List<Symptom> symptoms)
{
    private static final String SAME_MEMBERS =
        "start all members with the same --members: the addresses on which they listen";

    void diagnose()
    {
        for (final MemberAnswer one : answers)
        {
            for (final MemberAnswer other : answers)
            {
                if (one.address().memberId() < other.address().memberId())
                {
                    diagnose(one, other);
                }
            }
        }
    }

    private void diagnose(final MemberAnswer one, final MemberAnswer other)
    {
        // If neither answers, a broken link cannot be distinguished from a dead member.
        if (one.status() == null && other.status() == null)
        {
            return;
        }
        final boolean isForward = hears(other, one);
        final boolean isBack = hears(one, other);
        if (isForward && !isBack)
        {
            symptoms.add(oneWay(one, other));
        }
        else if (isBack && !isForward)
        {
            symptoms.add(oneWay(other, one));
        }
        else if (!isForward && one.status() != null && other.status() != null && !knowsDirection(one) &&
            !knowsDirection(other))
        {
            final String differences = lists.differencesAbout(id(one)) == null ?
                lists.differencesAbout(id(other)) : lists.differencesAbout(id(one));
            final String found = "members " + id(one) + " and " + id(other) + " do not hear each other";
            symptoms.add(differences != null ? new Symptom(found, differences, SAME_MEMBERS) : new Symptom(
                found,
                "the link between them is down in both directions, so neither can lead the other",
                "check the network and the firewalls between " + one.address().endpoint() + " and " +
                    other.address().endpoint()));
        }
    }

    /** Whether the member has raised an alarm for a one-way link. That alarm is reported as a separate finding. */
    private static boolean knowsDirection(final MemberAnswer answer)
    {
        return answer.status().alarms.stream().anyMatch(alarm -> alarm.kind() == AlarmKind.LINK_ONE_WAY);
    }

    private Symptom oneWay(final MemberAnswer from, final MemberAnswer to)
    {
        final String found = "the link between members " + id(from) + " and " + id(to) + " is one-way: " + id(to) +
            " hears " + id(from) + ", but " + id(from) + " does not hear " + id(to);
        final String differences = lists.differencesAbout(id(from));
        return differences != null ? new Symptom(found, differences, SAME_MEMBERS) : new Symptom(
            found,
            "datagrams from " + id(to) + " to " + id(from) + " are lost: neither can lead the other",
            "check the firewalls and routes from member " + id(to) + " to UDP " + from.address().endpoint());
    }

    private static int id(final MemberAnswer answer)
    {
        return answer.address().memberId();
    }

    /**
     * Whether a member hears another. This uses the receiver's own status. If the receiver did not answer, it uses what
     * the receiver last reported to the sender, provided that the sender still hears the receiver.
     */
    private static boolean hears(final MemberAnswer receiver, final MemberAnswer sender)
    {
        final int senderId = id(sender);
        if (receiver.status() != null)
        {
            final MemberStatus.Peer own = peer(receiver.status(), id(receiver));
            return own != null && MemberSet.contains(own.hears(), senderId);
        }
        final MemberStatus.Peer reported = peer(sender.status(), id(receiver));
        return reported != null && reported.isHeard() && MemberSet.contains(reported.hears(), senderId);
    }

    private static MemberStatus.Peer peer(final MemberStatus status, final int memberId)
    {
        return status.peers.stream().filter(peer -> peer.memberId() == memberId).findFirst().orElse(null);
    }
}
