// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes in the rules of {@code docs/internals/catalog.md}. For {@link io.synod.simulator.run.CatalogRun}.
 * <p>
 * Not here, because seeds reach them too seldom: a founder that has missed the formation and never joins, an outdated
 * entry that deletes a new voter, a displaced learner that never joins again ({@code ReplicaKeeperTest}), a deleted
 * replica's late request to join ({@code ApplicantsTest}), a repeated drop that hits a later log, an outdated placement
 * ({@code CatalogTest}), a demotion that strands a lagging voter ({@code ChangeMembershipTest}), and a wiped node whose
 * pulses revive its lost replica ({@code PulsesTest}).
 */
final class CatalogMutants
{
    private static final String AGENT = "catalog/CatalogAgent.java";
    private static final String CATALOG = "catalog/Catalog.java";
    private static final String KEEPER = "catalog/ReplicaKeeper.java";
    private static final String MOVER = "catalog/Mover.java";
    private static final String PLANNER = "catalog/Planner.java";
    private static final String RECOVERER = "catalog/Recoverer.java";
    private static final String RECOVERY = "client/catalog/Recovery.java";
    private static final String REPAIRER = "catalog/Repairer.java";
    private static final String REMOVALS = "catalog/Removals.java";
    private static final String START = "catalog/CatalogStart.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("A node that has lost a directory creates the log again", "C1", KEEPER,
            "            replicas.join(entry);\n",
            "            if (isMember && local == null) replicas.found(entry, entry.actual().voters());\n" +
            "            else replicas.join(entry);\n"),
        Mutant.of("A node acts on the old states of a replayed catalog", "C1", AGENT,
            "        if (!isRevisionKnown || revision < leastRevision)\n",
            "        if (!isRevisionKnown)\n"),
        Mutant.of("The first voter creates the catalog alone", "C1", START,
            "            replicas.found(entry, nodes.voters());\n",
            "            replicas.found(entry, MemberSet.of(nodeId));\n"),
        Mutant.of("A client uses a log that is still being created", "C1", "client/catalog/Request.java",
            "answer.entries().get(0).isCreating();",
            "answer.entries().get(0).id() <= 0;"),
        Mutant.of("New founders get the id of the first ones", "V2", CATALOG,
            "!entry.isCreating() || entry.wanted().voters() == MemberSet.EMPTY)\n",
            "entry.id() > 0)\n"),
        Mutant.of("A node deletes its replica as soon as the log is to move", "C2", KEEPER,
            "        return !MemberSet.contains(entry.actual().members(), nodeId) &&\n",
            "        return (!isWanted || !MemberSet.contains(entry.actual().members(), nodeId)) &&\n"),
        Mutant.of("A node deletes the directories for which it finds no entry", "C2", AGENT,
            "            if (replica != null && catalog.isDropped(id))\n",
            "            if (replica != null)\n")
            .and("        if (!isRevisionKnown || revision < leastRevision)\n", "        if (revision < 0)\n"),
        Mutant.of("A node is removed before its replicas have moved", "C2", "catalog/Removals.java",
            ": entry.nodes(), node));",
            ": entry.wanted().voters(), node));"),
        Mutant.of("A node is removed while an earlier order can still promote it", "C2", REMOVALS,
            "return isSafe && ",
            "return "),
        Mutant.of("The epoch in which a promotion was called off never ends", "V2", AGENT,
            "            replicas.change(id, entry.actual().epoch(), null);\n",
            ""),
        Mutant.of("A leader changes a membership that the catalog has not recorded", "C3", MOVER,
            "                updates.add(new Update.Report(entry.id(), local.membership()));\n",
            "                updates.add(new Update.Report(entry.id(), local.membership()));\n" +
            "                final int next = MemberSet.first(local.membership().learners() & " +
            "entry.wanted().voters());\n" +
            "                if (next >= 0) replicas.change(\n" +
            "                    entry.id(), local.membership().epoch(), " +
            "new MemberOrder(MemberChange.PROMOTE, next));\n"),
        Mutant.of("A late report replaces a newer one", "C3", CATALOG,
            "        if (membership.epoch() > entry.actual().epoch())\n",
            "        if (membership.epoch() > 0)\n"),
        Mutant.of("A voter leaves before its successor votes", "C4", MOVER,
            "isComplete ? actual.voters() & ~wanted.voters()",
            "wanted.voters() != 0 ? actual.voters() & ~wanted.voters()"),
        Mutant.of("A repeated creation fails because of the log that it created", "C5", CATALOG,
            "existing.token() == create.token() ? Status.OK : Status.EXISTS",
            "Status.EXISTS"),
        Mutant.of("A damaged replica is set aside although it may be the best copy", "C6", REPAIRER,
            " && salvage.isServing(entry);",
            ";"),
        Mutant.of("A log with a damaged replica stays live", "C6", REPAIRER,
            "!MemberSet.contains(entry.absent() & ~entry.applicants(), nodeId)",
            "entry.id() < 0"),
        Mutant.of("A log that has a majority is recovered", "C7", RECOVERY,
            "return 2 * MemberSet.size(votes & newest.voters()) > MemberSet.size(newest.voters());",
            "return false;"),
        Mutant.of("The least recent survivor is chosen", "C7", RECOVERY,
            "recency.reversed()",
            "recency"),
        Mutant.of("A continued log begins with an epoch that old replicas have", "C8", RECOVERER,
            "continueAlone(entry, order.firstEpoch())",
            "continueAlone(entry, entry.actual().epoch())"),
        Mutant.of("A returning replica is confirmed before its recovery is looked at", "C8", AGENT,
            "        if (id != Catalog.ID &&\n",
            "        if (replica != null) replicas.confirm(id);\n        if (id != Catalog.ID &&\n"),
        Mutant.of("An order does not distinguish old replicas from new ones", "V2", RECOVERY,
            "highest + 2",
            "highest"),
        Mutant.of("Old replicas are retired as soon as a recovery is ordered", "C9", RECOVERER,
            "        if (!recovery.isPending(entry))\n",
            "        if (!recovery.isPending(entry) || (isObsolete && recovery.order().survivor() != nodeId))\n"),
        Mutant.of("A dropped log keeps what was set aside", "V2", REPAIRER,
            "catalog.isDropped(id) || ",
            ""),
        Mutant.of("A dropped log keeps its directories", "V2", AGENT,
            "                replicas.delete(id);\n",
            ""),
        Mutant.of("A log that returns to a node finds its obsolete replica there", "V2", KEEPER,
            "(hasMovedAway(entry, local, isWanted) || isDisplaced(entry, local))",
            "!isWanted && hasMovedAway(entry, local, isWanted)"),
        Mutant.of("A creation waits for a founder that is gone", "V2", PLANNER,
            "present != MemberSet.EMPTY && (present & ~available) == MemberSet.EMPTY",
            "present != MemberSet.EMPTY"),
        Mutant.of("A new node gets no replicas", "V2", PLANNER,
            "replicas[from] - replicas[to] > 1",
            "replicas[from] - replicas[to] > 100"),
        Mutant.of("A new node inherits the mark of a removed one", "V2", REMOVALS,
            "epoch < nodes.epoch() || ",
            ""),
        Mutant.of("A node is removable because it was the only voter a moment ago", "C2", REMOVALS,
            "nodes.epoch(), drained);",
            "nodes.epoch(), drained | (MemberSet.size(nodes.voters()) == 1 ? nodes.voters() : 0));")
            .and("known.epoch == epoch && ", ""),
        Mutant.of("A new node is removable because its predecessor was", "C2", REMOVALS,
            "known.epoch == epoch && ",
            "")
            .and("catalog.drainEpoch(node) != nodes.epoch()", "catalog.drainEpoch(node) == 0"),
        Mutant.of("Leadership does not return after a failure", "V2", MOVER,
            "            order(entry, MemberChange.TRANSFER, MemberSet.of(leader));\n",
            ""));

    /** For {@link io.synod.simulator.run.RemovalRun}. */
    static final List<Mutant> OF_REMOVALS = List.of(
        Mutant.of("A stalled agent drains the new node that has a removed one's id", "V2", REMOVALS,
            "            asked.set(MemberSet.EMPTY);\n",
            ""),
        Mutant.of("A node that has lost the catalog assumes it was never formed", "C2", AGENT,
            "isUnformed && isFounding(catalogReplica)",
            "isFounding(catalogReplica)"));

    private CatalogMutants()
    {
    }
}
