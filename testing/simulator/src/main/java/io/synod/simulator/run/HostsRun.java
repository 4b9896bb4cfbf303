// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.synod.journal.memory.BlockStorage;
import io.synod.member.config.StartRules;
import io.synod.member.peers.DataVolume;
import io.synod.member.peers.FeatureLevel;
import io.synod.protocol.MemberSet;
import io.synod.simulator.catalog.CatalogNode;
import io.synod.simulator.catalog.CatalogUser;
import io.synod.simulator.catalog.WholeNodes;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.NodeDisks;
import io.synod.simulator.cluster.SimDisk;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.plan.NodeSettings;
import io.synod.simulator.plan.SimRandom;

/**
 * A run of {@link WholeNodes} with the faults of machines and their operators, one after another, while clients
 * create, use and drop logs.
 * <ul>
 * <li>N1: a node whose journal or directory has gone back stops, and stores no entry of the main log before that.
 * <li>N2: a node that has lost its disk does not take part, unless it was told to replace itself.
 * <li>N3: the feature level is that of the oldest member.
 * <li>N4: the cluster forms, and is complete again after each fault.
 * </ul>
 */
public final class HostsRun
{
    private static final long SECOND_NS = WholeNodes.SECOND_NS;
    private static final long STEP_NS = SECOND_NS / 100;
    private static final long LIMIT_NS = 120 * SECOND_NS;
    private static final int MAIN_LOG = WholeNodes.MAIN_LOG;
    private static final int EPISODES = 3;

    private final WholeNodes whole;
    private final SimRandom random;
    /** The node that passes for the previous release; null if there is none. */
    private SimNode older;

    private HostsRun(final WholeNodes whole, final SimRandom random)
    {
        this.whole = whole;
        this.random = random;
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs a seed. {@code lines} receives the trace, unless it is null. */
    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final SimRandom random = new SimRandom(seed, "hosts");
        final NodeSettings settings = new NodeSettings(random.pick(3, 3, 4, 5), 64, 4 << 10, random.chance(0.3), false);
        final WholeNodes whole = new WholeNodes(
            seed, settings, new EventQueue(), log -> memberId -> (command, reply) -> {}, lines, MemberSet.EMPTY);
        return whole.nodes.report(seed, SimRun.failureOf(() -> new HostsRun(whole, random).play()));
    }

    private void play()
    {
        final List<CatalogUser> users = IntStream.rangeClosed(1, random.between(1, 4))
            .mapToObj(i -> new CatalogUser(whole, "log-" + i, 3)).toList();
        form();
        upgrade();
        for (int episode = 0; episode < EPISODES; episode++)
        {
            awaitCompleteness();
            final CatalogNode node = random.pick(members());
            switch (random.between(0, 6))
            {
                case 0, 1 -> goBack(node);
                case 5 -> goBackOneStart(node);
                case 2 -> wipe(node);
                case 3 -> replaceWhileSourceRestarts(node);
                case 4 -> starve(node);
                default -> whole.operator.act();
            }
        }
        whole.settle(() -> users.stream().filter(user -> !user.isServed()).findFirst()
            .map(user -> user.name + " is not served: " + whole.checker.entries.values()).orElse(null));
    }

    /** Starts the founders at different times. If a majority is enough, the cluster may form without the last ones. */
    private void form()
    {
        final long founders = MemberSet.ofFirst(whole.settings.nodes());
        final boolean isMajorityEnough = random.chance(0.5);
        older = random.chance(0.4) ? random.pick(members()).node : null;
        // A cluster that formed without the older node would refuse it.
        final StartRules rules = new StartRules(false, false, isMajorityEnough && older == null, 0);
        for (final CatalogNode node : whole.machines)
        {
            node.node.isPreviousRelease = node.node == older;
            mount(node.node, true);
            final long delayNs = random.chance(0.3) ? random.between(0, 6 * SECOND_NS) : 0;
            whole.events.after(delayNs, () -> node.install(founders, rules));
        }
        awaitCompleteness();
    }

    private static void mount(final SimNode node, final boolean isMounted)
    {
        final Path directory = node.disks.directory;
        node.volume = new DataVolume(directory, isMounted ? directory : directory.getRoot(), directory.getRoot(), true);
    }

    private void upgrade()
    {
        if (older != null)
        {
            random.pick(members()).node.crash(random.exponential(SECOND_NS));
            awaitCompleteness();
            older.crash(0);
            older.isPreviousRelease = false;
            older = null;
        }
        await("N3", "the feature level does not rise", () -> members().stream()
            .allMatch(node -> node.isRunning() && levelOf(node) == FeatureLevel.CURRENT));
    }

    private static int levelOf(final CatalogNode node)
    {
        return node.node.running.storage.records().level().get();
    }

    /** Copies files of a running node, and puts them back when it has voted since. */
    private void goBack(final CatalogNode node)
    {
        final NodeDisks disks = node.node.disks;
        final boolean isOfNamedLog = random.chance(0.3);
        final List<SimDisk> journals = isOfNamedLog ? List.of(disks.find(random.pick(node.ids()))) :
            random.chance(0.5) ? List.of(disks.find(MAIN_LOG)) : List.copyOf(disks.all());
        node.node.crashPoint.disarm();
        final List<BlockStorage> copies = journals.stream().map(SimDisk::copy).toList();
        final Path nodeFile = disks.directory.resolve("node");
        final byte[] nodeCopy = NodeDisks.io(() -> Files.readAllBytes(nodeFile));
        final long slot = whole.log(MAIN_LOG).chosen.chosenThrough() + whole.nodes.all.size();
        final SimMember member = node.running(MAIN_LOG);
        await("N4", "the main log decides nothing", () -> member.replica().decidedThrough() > slot);
        whole.events.runFor(random.between(SECOND_NS, random.pick(2, 12) * SECOND_NS));
        node.node.crash(LIMIT_NS, false);
        for (int i = 0; i < journals.size(); i++)
        {
            disks.replace(journals.get(i), journals.get(i).goBackTo(copies.get(i)));
        }
        if (journals.size() > 1)
        {
            // A log that was created meanwhile loses what only the shared write-ahead file had made durable.
            disks.all().stream().filter(disk -> !disk.hasGoneBack).toList()
                .forEach(disk -> disks.replace(disk, disk.goBackTo(disk.copy())));
        }
        if (!isOfNamedLog && random.chance(0.7))
        {
            NodeDisks.io(() -> Files.write(nodeFile, nodeCopy));
        }
        whole.operator.onLoss(node);
        node.node.start();
        if (!isOfNamedLog)
        {
            awaitStop(disks.find(MAIN_LOG));
            whole.operator.replace(node);
        }
    }

    /** Puts back only the file {@code node}, from before a restart. All else might be just as old, for all it knows. */
    private void goBackOneStart(final CatalogNode node)
    {
        final Path nodeFile = node.node.disks.directory.resolve("node");
        final byte[] nodeCopy = NodeDisks.io(() -> Files.readAllBytes(nodeFile));
        node.node.crash(0);
        whole.events.runFor(SECOND_NS);
        awaitCompleteness();
        node.node.shutDown();
        NodeDisks.io(() -> Files.write(nodeFile, nodeCopy));
        final SimDisk disk = node.node.disks.find(MAIN_LOG);
        disk.hasGoneBack = true;
        disk.member.accepts = 0;
        node.node.start();
        awaitStop(disk);
        whole.operator.replace(node);
    }

    private void awaitStop(final SimDisk disk)
    {
        await("N1", "a node keeps running with an outdated directory", () ->
        {
            final SimMember member = disk.member;
            Violation.check(member == null || member.accepts == 0, "N1",
                "node {} has stored an entry, although it has forgotten votes", disk.node.memberId);
            return disk.isRetired;
        });
    }

    /** Restarts a node with an empty directory, because its disk is new, or is not mounted yet. */
    private void wipe(final CatalogNode node)
    {
        final boolean autoReplace = random.chance(0.7);
        final boolean isMounted = random.chance(0.5);
        node.erase();
        whole.operator.onLoss(node);
        mount(node.node, isMounted || !autoReplace);
        node.install(whole.membership().members(), new StartRules(false, autoReplace, false, 0));
        if (!autoReplace || !isMounted)
        {
            whole.events.runFor(10 * SECOND_NS);
            Violation.check(node.node.disks.find(MAIN_LOG).member == null, "N2",
                "node {} takes part with an empty directory" + (autoReplace ? " beside its volume" : ""), node.id);
            mount(node.node, true);
            whole.operator.replace(node);
        }
    }

    /** Restarts another node just when a new one copies the main log. */
    private void replaceWhileSourceRestarts(final CatalogNode node)
    {
        whole.operator.replace(node);
        await("N4", "a new node is not admitted", () -> node.running(MAIN_LOG) != null);
        whole.events.runFor(random.exponential(5 * STEP_NS));
        random.pick(members()).node.crash(random.between(0, 5 * SECOND_NS));
    }

    /** Gives a node, or all nodes, only moments of CPU time. */
    private void starve(final CatalogNode node)
    {
        final long timeoutNs = node.node.options.timing().leaderTimeoutNs();
        final List<CatalogNode> starved = random.chance(0.5) ? List.of(node) : members();
        for (int i = random.between(2, 10); i > 0; i--)
        {
            starved.forEach(each -> each.node.pause(random.between(timeoutNs / 2, 2 * timeoutNs)));
            whole.events.runFor(2 * timeoutNs + random.between(0, timeoutNs / 4));
        }
    }

    /** Waits until every node is ready, and could lose its disk without harm. */
    private void awaitCompleteness()
    {
        await("N4", "the cluster does not become complete", () -> !whole.operator.isBusy &&
            whole.membership().learners() == MemberSet.EMPTY && members().stream()
            .allMatch(node -> node.unreadiness().isEmpty() && whole.operator.mayLoseDisk(node)));
    }

    private void await(final String rule, final String what, final BooleanSupplier isDone)
    {
        final long limitNs = whole.events.nowNs() + LIMIT_NS;
        while (!isDone.getAsBoolean())
        {
            if (whole.events.nowNs() >= limitNs)
            {
                throw new Violation(rule, what + ": " + members().stream().map(CatalogNode::unreadiness).toList() +
                    "; " + whole.membership() + "; " + whole.checker.entries.values());
            }
            final long endNs = whole.events.nowNs() + STEP_NS;
            while (whole.events.step(endNs))
            {
                checkLevel();
            }
        }
    }

    private void checkLevel()
    {
        if (older != null)
        {
            whole.machines.forEach(node -> Violation.check(
                node.node == older || !node.isRunning() || levelOf(node) <= FeatureLevel.PREVIOUS, "N3",
                "node {} would use features that node {} lacks", node.id, older.memberId));
        }
    }

    private List<CatalogNode> members()
    {
        return whole.machines.stream().filter(node -> whole.membership().isMember(node.id)).toList();
    }
}
