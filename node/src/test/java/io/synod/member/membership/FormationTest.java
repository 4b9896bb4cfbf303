// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.backup.RestoreMark;
import io.synod.member.config.StartRules;
import io.synod.protocol.ConfigException;
import io.synod.transport.PeerIdentity;
import io.synod.transport.aeron.MemberAddresses;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Members meet for the first time, while hellos get lost and members start again. */
@Tag("slow")
final class FormationTest
{
    private static final long STEP_NS = 25_000_000L;
    private static final StartRules ALL = StartRules.DEFAULT;
    private static final StartRules MAJORITY = new StartRules(ALL.isJoining(), ALL.autoReplace(), true, ALL.listenNs());

    @TempDir
    private Path directory;

    private final Deque<Runnable> hellos = new ArrayDeque<>();
    private Formation[] members;
    private Path place;
    private long nowNs;

    private void start(final int id, final StartRules rules) throws IOException
    {
        final Path own = Files.createDirectories(place.resolve("m" + id));
        final String addresses =
            IntStream.range(0, members.length).mapToObj(i -> i + "=h" + i + ":1").collect(Collectors.joining(","));
        members[id] = new Formation(id, MemberAddresses.parse(addresses), 100 + id, RestoreMark.read(own),
            new MembersFile(own), (to, wantsAnswer, digests) -> send(id, to, wantsAnswer, digests.clone()), rules);
    }

    private boolean send(final int from, final int to, final boolean wantsAnswer, final long... known)
    {
        return hellos.add(() ->
        {
            if (members[to] != null && !(known[to] == MembersFile.NOT_MET))
            {
                members[to].onHello(from, 100 + from, wantsAnswer, 0, known);
            }
        });
    }

    /** Time passes; of a hundred hellos so many get lost. */
    private void run(final int steps, final Random random, final int lost)
    {
        for (int i = 0; i < steps; i++)
        {
            nowNs += STEP_NS;
            for (final Formation member : members)
            {
                if (member != null)
                {
                    member.work(nowNs);
                }
            }
            for (int due = hellos.size(); due > 0; due--)
            {
                final Runnable hello = hellos.poll();
                if (random.nextInt(100) >= lost)
                {
                    hello.run();
                }
            }
        }
    }

    private void begin(final int count, final String name)
    {
        members = new Formation[count];
        place = directory.resolve(name);
        hellos.clear();
    }

    private long[] formed(final int id)
    {
        return new MembersFile(place.resolve("m" + id)).read();
    }

    /** Whatever gets lost and whoever starts when: nobody begins with other members than the others. */
    @Test
    @Tag("once")
    void allBeginWithTheSameMembers() throws IOException
    {
        int withoutSome = 0;
        for (int seed = 1; seed <= 300; seed++)
        {
            final Random random = new Random(seed);
            begin(3 + seed % 3, "seed" + seed);
            for (int i = 0; i < 12; i++)
            {
                start(random.nextInt(members.length), MAJORITY);
                run(random.nextInt(80), random, random.nextInt(100));
            }
            for (int id = 0; id < members.length; id++)
            {
                start(id, MAJORITY);
            }
            run(200, random, 0);
            final long[] first = formed(0);
            for (int id = 0; id < members.length; id++)
            {
                final long[] own = formed(id);
                assertEquals(first[id] != MembersFile.NOT_MET, own != null, "seed " + seed + ", member " + id);
                assertTrue(own == null || Arrays.equals(first, own), "seed " + seed + ", member " + id);
                withoutSome += own == null ? 1 : 0;
            }
        }
        assertTrue(withoutSome > 50, "clusters without everybody: " + withoutSome);
    }

    @Test
    void membersThatWaitForAnotherDoNotAnswerEachOtherWithoutEnd() throws IOException
    {
        begin(3, "waiting");
        start(0, ALL);
        start(1, ALL);
        run(4, new Random(1), 0);
        // Time stands still, so only answers are sent.
        for (int i = 0; i < 4; i++)
        {
            nowNs -= STEP_NS;
            run(1, new Random(1), 0);
        }
        assertEquals(0, members[0].work(nowNs) + members[1].work(nowNs));
    }

    @Test
    void majorityWaitsSomeSecondsForTheOthers() throws IOException
    {
        begin(3, "late");
        start(0, MAJORITY);
        start(1, MAJORITY);
        run(80, new Random(1), 0);
        assertFalse(members[0].isFormed());
        run(80, new Random(1), 0);
        assertArrayEquals(new long[]{100, 101, MembersFile.NOT_MET}, Arrays.copyOf(formed(1), 3));
        start(0, MAJORITY);
        assertTrue(members[0].isFormed(), "it remembers");
    }

    /** One founder: if the others could do without it, they would begin again when it has lost them. */
    @Test
    void nobodyBeginsWithoutTheFirstMember() throws IOException
    {
        begin(3, "headless");
        start(1, MAJORITY);
        start(2, MAJORITY);
        run(1000, new Random(1), 0);
        assertFalse(members[1].isFormed() || members[2].isFormed());
    }

    @Test
    void allMustHaveMetUnlessAMajorityIsEnough() throws IOException
    {
        begin(3, "all");
        start(0, ALL);
        start(1, ALL);
        run(1000, new Random(1), 0);
        assertFalse(members[0].isFormed());
        start(2, ALL);
        run(4, new Random(1), 0);
        assertArrayEquals(new long[]{100, 101, 102}, Arrays.copyOf(formed(2), 3));
    }

    /** It forms no second one with the third, which has not come before, while the second objects. */
    @Test
    void founderThatLostItsDirectoryAsksForItsPlace() throws IOException
    {
        begin(3, "wiped");
        start(0, MAJORITY);
        final FirstStart founder = new FirstStart(0, 100, members[0],
            new Joining(0, 0b110, 100, new MembershipFile(place), to -> true), true);
        final long[] formed = new long[PeerIdentity.DIGESTS_LENGTH];
        formed[0] = 77;
        formed[1] = 101;
        formed[2] = MembersFile.NOT_MET;
        final long[] fresh = new long[PeerIdentity.DIGESTS_LENGTH];
        fresh[2] = 102;
        for (int i = 0; i < 400; i++)
        {
            nowNs += STEP_NS;
            founder.onHello(2, 102, true, 0, fresh);
            founder.onHello(1, 101, false, 0, formed);
            founder.work(nowNs);
        }
        assertFalse(founder.isFormed());
    }

    /** It may have been grown since, and have lost its directory: then the others speak to it. */
    @Test
    void memberThatIsAloneListensFirst() throws IOException
    {
        begin(1, "alone");
        start(0, ALL);
        run(10, new Random(1), 0);
        assertFalse(members[0].isFormed());
        final FirstStart start = new FirstStart(0, 100, members[0],
            new Joining(0, 0, 100, new MembershipFile(place), to -> false), false);
        final String refusal = assertThrows(ConfigException.class, () -> start.onNeighbour(2)).getMessage();
        assertTrue(refusal.contains("member 2 of a running cluster is contacting member 0"), refusal);
        run(20, new Random(1), 0);
        assertTrue(members[0].isFormed());
        start.onNeighbour(2);
    }
}
