// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in the tree and in a gateway for ZooKeeper's clients, which {@link GatewaySeeds} must find. */
final class GatewayMutants
{
    private static final String MACHINE = "tree/TreeMachine.java";
    private static final String RUNNER = "tree/OpRunner.java";
    private static final String TREE_ITSELF = "tree/Tree.java";
    private static final String CONNECTION = "zookeeper/Connection.java";
    private static final String CLIENTS = "zookeeper/Clients.java";
    private static final String CHANNEL = "zookeeper/TreeChannel.java";
    private static final String WATCHES = "zookeeper/Watches.java";
    private static final String TABLE = "zookeeper/WatchTable.java";

    static final List<Mutant> TREE = List.of(
        Mutant.of("A change is done though one before it may be lost", "order of a client", MACHINE,
            " || session.logSession() != logSession ?",
            " ?"),
        Mutant.of("An old connection goes on with a session that has moved", "sessions", MACHINE,
            "session.attachment() != attachment || ",
            ""),
        Mutant.of("A late handshake takes a session from a newer connection", "sessions", MACHINE,
            "session.attachment() > knownStep",
            "knownStep < 0"),
        Mutant.of("Sessions end by the wall clock of the leader", "sessions", "store/engine/LeaseClock.java",
            "Math.max(0, Math.min(timeNs - replicatedNs, MAX_STEP_NS))",
            "Math.max(0, timeNs - replicatedNs)"),
        Mutant.of("Nobody hears that clients live", "sessions", MACHINE,
            "TreeRequest.TOUCH -> in.readList(RecordReader::readLong).forEach(this::touch)",
            "TreeRequest.TOUCH -> in.readList(RecordReader::readLong)"),
        Mutant.of("Sessions end when their clients say so, and else never", "sessions", MACHINE,
            "        if (isFirst)",
            "        if (isFirst && id < 0)"),
        Mutant.of("The nodes of a session stay", "ephemeral nodes", MACHINE,
            "        for (final String path : tree.ownedBy(id))",
            "        for (final String path : List.<String>of())"),
        Mutant.of("An ephemeral node has children", "ephemeral nodes", RUNNER,
            "refuseIf(NodeOwner.isSession(parent.owner()),",
            "refuseIf(NodeOwner.isSession(-parent.owner()),"),
        Mutant.of("Numbers in names count the children that are there", "numbers", RUNNER,
            "parent.creations());",
            "parent.children());"),
        Mutant.of("Of several changes those before the culprit are done", "multi", RUNNER,
            "                tree.rollBack();\n",
            ""),
        Mutant.of("Watchers hear of changes that were taken back", "multi", RUNNER,
            "                changes.clear();\n",
            ""),
        Mutant.of("A node that was taken back still ends with its session", "multi", TREE_ITSELF,
            "        owned = saved.owned;\n",
            ""),
        Mutant.of("The end of a session has no zxid of its own", "zxids", MACHINE,
            "        sessions.remove(id);\n        tree.next();\n",
            "        sessions.remove(id);\n"),
        Mutant.of("Sessions of before a restore go on", "restored", MACHINE,
            "        sessions.loseAll();\n",
            ""),
        Mutant.of("Zxids go on from the backup", "restored", MACHINE,
            "        tree.advanceZxid(Math.max(ofTime, tree.zxid() + RESTORED_GAP));\n",
            ""),
        Mutant.of("A gateway is not told that its member has missed steps", "snapshots", MACHINE,
            "        limit.share().onUsed(tree.heapBytes());\n        notifyReplaced();\n",
            "        limit.share().onUsed(tree.heapBytes());\n"),
        Mutant.of("Clients go on with a copy of the tree that has begun again", "copies", "tree/CopiedTree.java",
            "        if (wasComplete)\n",
            "        if (wasComplete && isComplete)\n").and(
            "            isComplete = true;\n            follower.onReplaced();\n",
            "            isComplete = true;\n"));

    static final List<Mutant> GATEWAY = List.of(
        Mutant.of("Answers come before the events of what they show", "watches", CHANNEL,
            "        listener.onStep(step);\n        if (isOwn(step))",
            "        loop.execute(() -> listener.onStep(step));\n        if (isOwn(step))"),
        Mutant.of("The members get the password instead of its hash", "sessions", "zookeeper/Handshake.java",
            "SessionPasswords.verifierOf(password)",
            "password"),
        Mutant.of("Clients go on though their member has missed steps", "snapshots", CLIENTS,
            "    public void onReplaced()\n    {\n        closeAll();",
            "    public void onReplaced()\n    {"),
        Mutant.of("Changes whose steps were missed are never answered", "snapshots", CHANNEL,
            "            giveUp(waiting);\n",
            ""),
        Mutant.of("A lost change is never answered", "order of a client", CHANNEL,
            "                giveUp(origin.number());\n",
            ""),
        Mutant.of("Whoever comes back misses a change of data", "watches taken along", WATCHES,
            "node.mzxid() <= missed.zxid()",
            "node.mzxid() > 0"),
        Mutant.of("Whoever comes back misses a change of children", "watches taken along", WATCHES,
            "node.pzxid() <= missed.zxid()",
            "node.mzxid() <= missed.zxid()"),
        Mutant.of("Whoever comes back is told of no new node", "watches taken along", WATCHES,
            "notifyMissed(watcher, CREATED, path, node);",
            "watchData(path, watcher);"),
        Mutant.of("Persistent watches stay with the old connection", "watches taken along", WATCHES,
            "        missed.persistent().forEach(path -> watchPersistently(path, watcher));\n",
            ""),
        Mutant.of("A watch goes on behind its event", "watches", TABLE,
            "            remove(path, watcher, ONCE);\n",
            ""),
        Mutant.of("Whoever watches in two ways is told twice", "watches", TABLE,
            "if (notified.add(watcher))",
            "if (notified.add(watcher) || notified.contains(watcher))"),
        Mutant.of("A recursive watch knows its own node alone", "watches", TABLE,
            "recursive > 0 && slash >= 0",
            "recursive > 0 && slash > path.length()"),
        Mutant.of("Nobody is told of a parent's children", "watches", WATCHES,
            "if (change.parentAcl() != null)",
            "if (change.parentAcl() != null && change.parentAcl().isEmpty())"),
        Mutant.of("A node that is not there cannot be watched", "watches", "zookeeper/ReadRequests.java",
            " : null;\n        if (isWatching)",
            " : null;\n        if (isWatching && isThere)"),
        Mutant.of("A lost connection leaves watches behind", "watches", CLIENTS,
            "        watches.removeAll(connection);\n",
            ""),
        Mutant.of("A lost connection goes on answering", "watches", "zookeeper/ConnectionHandler.java",
            "        connection.close();\n",
            ""),
        Mutant.of("A gateway without the others keeps its clients", "sessions", CLIENTS,
            "clock.nanoTime() - reportedNs > MAX_SILENCE_NS",
            "clock.nanoTime() < reportedNs").and(
            "leaderlessNs() > MAX_SILENCE_NS || ",
            ""),
        Mutant.of("Whoever has lost its session goes on reading", "sessions", CLIENTS,
            "            connection.onSessionGone(step);\n",
            ""),
        Mutant.of("Reads do not wait for the changes before them", "order of a client", CONNECTION,
            "        if (request.type == OpCode.CLOSE_SESSION || ",
            "        if (").and(
            "        requests.add(request);\n",
            "        if (type == OpCode.GET_DATA)\n        {\n            requests.addFirst(request);\n        }\n" +
            "        else\n        {\n            requests.add(request);\n        }\n"));

    private GatewayMutants()
    {
    }
}
