// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Quorum;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ApplicantsTest
{
    private static final long SECOND_NS = 1_000_000_000L;

    private final Applicants applicants = new Applicants();

    private CurrentMembership admit(final int epoch, final long learnerDigest)
    {
        final MemberTable table = new MemberTable();
        table.vote(0);
        table.set(0, 10, "a:1");
        table.learn(1, false);
        table.set(1, learnerDigest, "b:1");
        final CurrentMembership membership =
            new CurrentMembership(table.describe(epoch, Quorum.majority(1)), Slot.NONE + epoch);
        applicants.onMembership(membership);
        return membership;
    }

    @Test
    void allEarlierIncarnationsOfAMemberAreKnownAsReplaced()
    {
        admit(2, 11);
        admit(3, 12);
        final CurrentMembership latest = admit(4, 13);

        assertTrue(applicants.isReplaced(1, 11, latest));
        assertTrue(applicants.isReplaced(1, 12, latest));
        assertFalse(applicants.isReplaced(1, 13, latest), "the member");
        assertFalse(applicants.isReplaced(1, 14, latest), "a new directory");
        assertFalse(applicants.isReplaced(2, 11, latest), "no member: it must be told that it was removed");
    }

    @Test
    void anAdmissionVoidsOnlyTheEarlierRequestOfAnotherIncarnation()
    {
        applicants.onApplication(1, 11, "b:1", 0);
        admit(2, 12);
        assertFalse(applicants.isThere(1, 0));

        applicants.onApplication(1, 13, "b:1", 0);
        admit(3, 12);
        assertTrue(applicants.isThere(1, 0), "the learner is not new");
        admit(4, 13);
        assertTrue(applicants.isThere(1, 0), "the request is the learner's own");
    }

    @Test
    void delayedRequestsThatArriveTogetherDoNotCountAsPersistent()
    {
        applicants.onApplication(1, 11, "b:1", 0);
        admit(2, 12);
        applicants.onApplication(1, 11, "b:1", SECOND_NS);
        applicants.onApplication(1, 11, "b:1", SECOND_NS + 1);
        assertFalse(applicants.hasPersisted(1));

        applicants.onApplication(1, 13, "b:1", 2 * SECOND_NS);
        assertFalse(applicants.hasPersisted(1), "another applicant");
        applicants.onApplication(1, 13, "b:1", 3 * SECOND_NS);
        assertTrue(applicants.hasPersisted(1));
    }
}
