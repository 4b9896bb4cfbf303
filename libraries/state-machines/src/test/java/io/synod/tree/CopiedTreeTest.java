// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.tree.TreeDriver.Client;
import io.synod.tree.TreeOp.Lifetime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A copy that asks members shows the same steps as they do, however little an answer may have. */
class CopiedTreeTest implements TreeFollower
{
    private static final int MANY = 1 << 20;
    private static final int LITTLE = 150;

    private final TreeDriver member = new TreeDriver(new TreeMachine(MANY, LITTLE));
    private final List<Applied> seen = new ArrayList<>();
    private int replaced;
    private int answerLength;
    private final CopiedTree copy = new CopiedTree();

    @BeforeEach
    void start()
    {
        copy.follow(this);
    }

    @Override
    public void onApplied(final Applied applied)
    {
        seen.add(applied);
    }

    @Override
    public void onReplaced()
    {
        replaced++;
    }

    private int ask(final TreeDriver host)
    {
        final byte[] answer = host.ask(copy.query());
        answerLength = answer.length;
        return copy.take(answer);
    }

    /** Asks until there is nothing new. */
    private void catchUp(final TreeDriver host)
    {
        while (ask(host) != CopyQuery.UNCHANGED)
        {
            // There is more.
        }
    }

    private void follow()
    {
        member.apply(TreeRequest.follow());
    }

    private byte[] set(final Client client, final String path, final int length)
    {
        final byte[] data = new byte[length];
        Arrays.fill(data, (byte)member.applied.size());
        assertEquals(TreeError.OK, member.change(client, new TreeOp.SetData(path, data, -1)).error());
        return data;
    }

    private static String textOf(final TreeView view)
    {
        final StringBuilder text = new StringBuilder();
        view.forEach(node -> text.append(node.path()).append(node.digest()).append(view.ownedBy(node.owner())));
        return text.append(view.step()).append(' ').append(view.zxid()).append(' ').append(view.nodeCount())
            .append(' ').append(view.size()).toString();
    }

    private static String textOf(final Applied step)
    {
        return new Applied(null, step.origin(), step.error(), step.results(), step.changes(), step.session()) +
            textOf(step.view());
    }

    private static TreeOp anyChange(final Random random)
    {
        final String path = "/n" + random.nextInt(6) + (random.nextBoolean() ? "" : "/m" + random.nextInt(6));
        return switch (random.nextInt(5))
        {
            case 0 -> new TreeOp.Delete(path, -1);
            case 1 -> new TreeOp.SetData(path, random.nextInt(9) == 0 ? null : new byte[random.nextInt(400)], -1);
            case 2 -> new TreeOp.SetAcl(path, List.of(new Acl(1 + random.nextInt(31), Identity.ANYONE)), -1);
            default -> new TreeOp.Create(path, new byte[random.nextInt(400)], Acl.OPEN,
                Lifetime.values()[random.nextInt(4)], random.nextBoolean(), 1_000);
        };
    }

    @Test
    void showsEachStepWhateverHappens()
    {
        for (int seed = 0; seed < 20; seed++)
        {
            final TreeDriver host = new TreeDriver(new TreeMachine(MANY, LITTLE));
            host.apply(TreeRequest.follow());
            copy.forget();
            seen.clear();
            doAnything(host, new Random(seed));
            catchUp(host);
            final int first = host.applied.size() - seen.size();
            assertTrue(seen.size() > 50, () -> seen.size() + " steps");
            for (int i = 0; i < seen.size(); i++)
            {
                assertEquals(textOf(host.applied.get(first + i)), textOf(seen.get(i)), "seed " + seed);
            }
        }
    }

    private void doAnything(final TreeDriver host, final Random random)
    {
        Client client = host.open();
        for (int i = 0; i < 600; i++)
        {
            switch (random.nextInt(30))
            {
                case 0 -> client = host.open();
                case 1 -> host.apply(TreeRequest.close(host.origin(), client.session(), client.attachment()));
                case 2 ->
                {
                    host.pass(random.nextInt(9_000));
                    host.apply(TreeRequest.follow());
                }
                case 3, 4, 5 -> host.change(client, TreeDriver.NOBODY, anyChange(random), anyChange(random));
                case 6, 7, 8, 9, 10, 11 -> host.change(client, TreeDriver.NOBODY, anyChange(random));
                default -> ask(host);
            }
        }
    }

    @Test
    void nothingIsToldBeforeMembersKeepTheirSteps()
    {
        final Client client = member.open();
        assertEquals(CopyQuery.NOT_KEPT, ask(member));
        follow();
        catchUp(member);
        assertEquals(1, replaced);
        assertEquals(List.of(), seen);
        member.create(client, "/a", Lifetime.PERSISTENT);
        catchUp(member);
        assertEquals(List.of("/a"), seen.get(0).changes().stream().map(NodeChange::path).toList());
    }

    @Test
    void aCopyThatWasAwayForTooLongBeginsAgain()
    {
        final TreeDriver forgetful = new TreeDriver(new TreeMachine(5_000, LITTLE));
        final Client client = forgetful.open();
        forgetful.apply(TreeRequest.follow());
        forgetful.create(client, "/a", Lifetime.PERSISTENT);
        catchUp(forgetful);
        for (int i = 0; i < 5; i++)
        {
            forgetful.create(client, "/b" + i, Lifetime.PERSISTENT);
        }
        catchUp(forgetful);
        assertEquals(5, seen.size(), "a few steps are kept");
        for (int i = 0; i < 50; i++)
        {
            forgetful.create(client, "/c" + i, Lifetime.PERSISTENT);
        }
        assertEquals(CopyQuery.GONE, ask(forgetful));
        assertEquals(2, replaced, "whoever follows must not go on with the old tree");
        catchUp(forgetful);
        assertEquals(3, replaced);
        forgetful.create(client, "/d", Lifetime.PERSISTENT);
        catchUp(forgetful);
        assertEquals(6, seen.size());
        assertEquals(textOf(forgetful.machine.view()), textOf(seen.get(5).view()));
        for (int i = 0; i < 200; i++)
        {
            forgetful.apply(TreeRequest.hello(forgetful.origin()));
        }
        assertEquals(CopyQuery.GONE, ask(forgetful), "somebody waits for these steps, though they change nothing");
    }

    @Test
    void aCopyGoesOnAtAnotherMemberAndNotInAnotherCluster() throws IOException
    {
        final Client client = member.open();
        final TreeDriver other = new TreeDriver(new TreeMachine(MANY, LITTLE));
        other.restore(member, member.snapshot());
        follow();
        other.apply(TreeRequest.follow());
        member.create(client, "/a", Lifetime.PERSISTENT);
        catchUp(member);
        assertEquals(CopyQuery.UNCHANGED, ask(other), "it is behind");
        other.create(client, "/a", Lifetime.PERSISTENT);
        other.create(client, "/b", Lifetime.PERSISTENT);
        catchUp(other);
        assertEquals(1, replaced);
        assertEquals(textOf(other.machine.view()), textOf(seen.get(0).view()));

        member.create(client, "/c", Lifetime.PERSISTENT);
        assertEquals(CopyQuery.GONE, ask(member), "as many steps, but others");
    }

    @Test
    void whatIsLongComesInPiecesAndAnewIfItHasChanged()
    {
        final Client client = member.open();
        member.create(client, "/long", Lifetime.PERSISTENT);
        set(client, "/long", 5 * LITTLE);
        follow();
        for (int i = 0; i < 4; i++)
        {
            ask(member);
        }
        final byte[] changed = set(client, "/long", 5 * LITTLE);
        catchUp(member);
        assertEquals(1, replaced);
        member.create(client, "/other", Lifetime.PERSISTENT);
        catchUp(member);
        assertArrayEquals(changed, seen.get(0).view().find("/long").data());
        final byte[] longer = set(client, "/long", 9 * LITTLE);
        ask(member);
        assertEquals(1, seen.size(), "the step is not whole yet");
        catchUp(member);
        assertArrayEquals(longer, seen.get(1).view().find("/long").data());
    }

    @Test
    void aParentsDataDoesNotComeWithEachChild()
    {
        final TreeDriver host = new TreeDriver(new TreeMachine(MANY, MANY));
        final Client client = host.open();
        host.change(client, new TreeOp.Create("/long", new byte[10_000], Acl.OPEN, Lifetime.PERSISTENT, false, 0));
        host.apply(TreeRequest.follow());
        catchUp(host);
        host.create(client, "/long/child", Lifetime.PERSISTENT);
        ask(host);
        assertTrue(answerLength < 1_000, () -> answerLength + " bytes");
        assertEquals(10_000, seen.get(0).view().find("/long").data().length);
    }

    @Test
    void stepsAreKeptAsLongAsSomebodyCopiesThem()
    {
        member.open();
        follow();
        catchUp(member);
        member.pass(50_000);
        follow();
        member.pass(50_000);
        assertNotEquals(CopyQuery.NOT_KEPT, ask(member));
        member.pass(20_000);
        assertEquals(CopyQuery.NOT_KEPT, ask(member));
    }

    @Test
    void anotherMachineIsNoTree()
    {
        assertThrows(MalformedRecordException.class, () -> copy.take(new byte[100]));
        assertThrows(MalformedRecordException.class, () -> copy.take(new byte[0]));
    }
}
