// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.backup.RestoreMark;
import io.synod.member.config.StartRules;
import io.synod.protocol.ConfigException;
import io.synod.quorum.Quorum;
import io.synod.transport.PeerIdentity;
import io.synod.transport.aeron.MemberAddresses;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Member 1 of three comes up with an empty directory: into a new cluster, or into one that knows it by another one. */
final class FirstStartTest
{
    private static final long OWN = 77;
    private static final long LOST = 11;
    private static final MemberAddresses ADDRESSES = MemberAddresses.parse("0=a:1,1=b:1,2=c:1");

    @TempDir
    private Path directory;

    private int hellos;
    private int applications;

    private FirstStart start(final boolean autoReplace)
    {
        final Formation formation = new Formation(1, ADDRESSES, OWN, RestoreMark.read(directory),
            new MembersFile(directory), (to, wantsAnswer, digests) -> ++hellos > 0, StartRules.DEFAULT);
        final Joining joining =
            new Joining(1, 0b101, OWN, new MembershipFile(directory), to -> ++applications > 0);
        return new FirstStart(1, OWN, formation, joining, autoReplace);
    }

    private static long[] known(final long first, final long second, final long third)
    {
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        digests[0] = first;
        digests[1] = second;
        digests[2] = third;
        return digests;
    }

    private static MemberTable members(final long digestOfOne)
    {
        final MemberTable table = new MemberTable();
        for (int id = 0; id < 3; id++)
        {
            table.set(id, id == 1 ? digestOfOne : 10 + id, "a" + id + ":1");
            table.vote(id);
        }
        return table;
    }

    @Test
    void newClusterIsFormedWhenAllHaveMet()
    {
        final FirstStart start = start(false);
        start.onHello(0, 10, true, 0, known(10, 0, 12));
        assertFalse(start.isFormed());
        assertEquals(0b100, start.missing());
        start.onHello(2, 12, false, 0, known(10, OWN, 12));

        assertTrue(start.isFormed());
        assertEquals(0, start.members().fromSlot());
        assertTrue(start.work(1) > 0);
        assertEquals(0, applications, "nobody is left to ask");
    }

    /** The others have formed the cluster with this directory while this member was away. */
    @Test
    void memberThatWasAwayWhenAllHadMetBeginsWithTheSameOnes()
    {
        final FirstStart start = start(false);
        start.onHello(0, 10, true, 0, known(10, OWN, 0));
        start.onAdmission(0, 0, 1, members(OWN).describe(1, Quorum.majority(3)));

        assertTrue(start.isFormed());
        assertEquals(OWN, new MembersFile(directory).read()[1]);
        assertNull(new MembershipFile(directory).read(), "nothing has changed since");
    }

    /** A majority has formed the cluster without this member: it asks for its place, and needs nobody's word. */
    @Test
    void memberThatComesLateAsksForItsPlace()
    {
        final FirstStart start = start(false);
        start.onHello(0, 10, false, 0, known(10, MembersFile.NOT_MET, 12));
        start.onAdmission(2, 5, 1, members(MembersFile.NOT_MET).describe(2, Quorum.majority(3)));
        start.work(1);
        assertEquals(2, applications);
        assertFalse(start.isFormed());

        start.onAdmission(2, 6, 1, members(OWN).describe(3, Quorum.majority(3)));
        assertTrue(start.isFormed());
    }

    @Test
    void lostDirectoryIsRefused()
    {
        final FirstStart start = start(false);
        final String hello = assertThrows(ConfigException.class,
            () -> start.onHello(0, 10, false, 0, known(10, LOST, 12))).getMessage();
        assertTrue(hello.contains("run 'synod member replace 1"), hello);
        final Quorum quorum = Quorum.majority(3);
        final String admission = assertThrows(ConfigException.class,
            () -> start.onAdmission(0, 5, 1, members(LOST).describe(2, quorum))).getMessage();
        assertEquals(hello, admission);

        final MemberTable others = members(LOST);
        others.remove(1);
        final String stranger = assertThrows(ConfigException.class,
            () -> start.onAdmission(0, 5, 1, others.describe(2, Quorum.majority(2)))).getMessage();
        assertTrue(stranger.contains("run 'synod member add 1"), stranger);
    }

    /** However many know it by its lost directory: it waits until one says that it was admitted. */
    @Test
    void memberThatMayAsksForItsOldPlace()
    {
        final FirstStart start = start(true);
        start.onHello(0, 10, false, 0, known(10, LOST, 12));
        start.onHello(2, 12, false, 0, known(10, LOST, 12));
        start.onAdmission(0, 5, 1, members(LOST).describe(2, Quorum.majority(3)));
        assertFalse(start.isFormed());
        start.work(1);
        assertEquals(2, applications);
        start.onHello(2, 12, true, 0, known(0, 0, 12));
        start.work(2);
        assertEquals(0, hellos, "it forms no other cluster with whoever comes");

        final MemberTable admitted = members(OWN);
        admitted.learn(1, true);
        admitted.prioritize(2, 4);
        start.onAdmission(2, 6, 1, admitted.describe(3, Quorum.majority(2)));
        assertTrue(start.isFormed());
        assertEquals(6, start.members().fromSlot());
        assertEquals(start.members(), new MembershipFile(directory).read(), "the next start begins with it");
    }
}
