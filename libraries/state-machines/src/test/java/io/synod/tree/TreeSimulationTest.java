// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulation.ProgramHost;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.simulation.TestSeeds;
import io.synod.testkit.LongForm;
import io.synod.tree.TreeOp.Lifetime;
import io.synod.tree.TreeRequest.Change;
import io.synod.tree.TreeRequest.Origin;
import io.synod.tree.TreeRequest.Position;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Members come to the same tree while they crash, each client sees positions that only grow, and each member tells its
 * gateway all that happens, as {@link TreeWitness} checks. With {@code -Dsynod.long=true} in 2,000 runs.
 */
@Tag("long-rest")
@Tag("once")
class TreeSimulationTest
{
    private static final int STEPS = 40;
    private static final int SEEDS = Integer.getInteger("synod.seeds", LongForm.count(5, 2_000));

    private static CompletableFuture<Void> work(final ProgramHost host)
    {
        return open(host, STEPS);
    }

    private static CompletableFuture<Void> open(final ProgramHost host, final int left)
    {
        final Origin origin = new Origin(host.number(), 0);
        return host.log().submit(TreeRequest.open(origin, new byte[16], 4_000)).handle((answer, unknown) -> answer)
            .thenCompose(answer -> answer == null ? open(host, left) :
                change(host, Position.read(answer), Position.read(answer), left));
    }

    private static CompletableFuture<Void> change(
        final ProgramHost host, final Position session, final Position before, final int left)
    {
        if (left == 0)
        {
            return CompletableFuture.completedFuture(null);
        }
        final boolean isEnd = host.random().nextInt(10) == 0;
        final byte[] command = command(host, session, new Origin(host.number(), left), isEnd);
        return host.log().submit(command).handle((answer, unknown) -> answer).thenCompose(answer ->
        {
            final Position after = answer == null ? before : Position.read(answer);
            // The end of a session that is over changes nothing.
            assertTrue(answer == null ||
                after.step() > before.step() && after.zxid() >= before.zxid() + (isEnd ? 0 : 1));
            return isEnd ? open(host, left - 1) : change(host, session, after, left - 1);
        });
    }

    private static byte[] command(
        final ProgramHost host, final Position session, final Origin origin, final boolean isEnd)
    {
        return isEnd ? TreeRequest.close(origin, session.zxid(), session.step()) : TreeRequest.change(origin,
            new Change(session.zxid(), session.step(), List.of(), true, List.of(op(host.random()), op(host.random()))));
    }

    private static TreeOp op(final Random random)
    {
        final String path = "/n" + random.nextInt(4) + (random.nextBoolean() ? "" : "/m" + random.nextInt(4));
        return switch (random.nextInt(4))
        {
            case 0 -> new TreeOp.Delete(path, -1);
            case 1 -> new TreeOp.SetData(path, new byte[random.nextInt(9)], -1);
            default -> new TreeOp.Create(path, null, Acl.OPEN, Lifetime.values()[random.nextInt(3)],
                random.nextBoolean(), 0);
        };
    }

    private static boolean isComplete(final TreeMachine machine)
    {
        final TreeView view = machine.view();
        final long[] count = new long[1];
        view.forEach(node ->
        {
            final List<String> children = view.children(node.path());
            count[0] += children.size() == node.children() ? 1 : 0;
        });
        return count[0] == view.nodeCount() && view.countBelow("/") == view.nodeCount() - 1;
    }

    @Test
    void nothingIsDoneWithoutWhatItsClientHasSentBefore()
    {
        final Simulation<TreeMachine> simulation = Simulation.of(TreeWitness::newMachine).programs(3, PipeUser::new);
        // There a process stands still until the log has forgotten it, and some of its changes are lost.
        simulation.run(Seeds.of(85));
        simulation.run(TestSeeds.first(SEEDS));
    }

    @Test
    void allMembersHaveTheSameTree()
    {
        Simulation.of(TreeWitness::newMachine).programs(3, () -> TreeSimulationTest::work)
            .always(TreeSimulationTest::isComplete).run(TestSeeds.first(SEEDS));
    }
}
