// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.command;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.OrderedLog;
import io.synod.diagnosis.StatusFormat;
import io.synod.protocol.ConfigException;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeRequest;
import io.synod.tree.TreeRequest.ForeignNode;
import io.synod.tree.TreeRequest.Import;
import io.synod.tree.TreeRequest.Position;
import io.synod.zookeeper.snapshot.ZooKeeperData;

/**
 * Sends the nodes of a ZooKeeper server to the members in parts, with several parts in flight. The members apply them
 * in order and record the progress, so an import can be interrupted at any time and resumed.
 */
final class ImportRun
{
    private static final int PART_BYTES = 32 << 10;
    private static final TreeRequest.Origin NO_ORIGIN = new TreeRequest.Origin(0, 0);
    private static final int MAX_IN_FLIGHT = 32;
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long TIMEOUT_SECONDS = 30;

    /** Signals that the import stopped before it was complete. */
    static final class IncompleteException extends Exception
    {
        private IncompleteException(final String message, final Throwable cause)
        {
            super(message, cause);
        }
    }

    /** A part in flight. */
    private record Sent(int from, CompletableFuture<byte[]> answer)
    {
    }

    private final OrderedLog tree;
    private final List<ForeignNode> nodes;
    private final String source;
    private final long zxid;
    private final Consumer<String> onProgress;
    private final BooleanSupplier isStopped;
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private long reportedNs = System.nanoTime();
    private int done;

    /** Prepares an import. {@code onProgress} receives occasional progress messages. */
    ImportRun(
        final OrderedLog tree,
        final ZooKeeperData data,
        final Consumer<String> onProgress,
        final BooleanSupplier isStopped)
    {
        this.tree = tree;
        nodes = data.nodes();
        source = data.name();
        zxid = data.endZxid();
        this.onProgress = onProgress;
        this.isStopped = isStopped;
    }

    /**
     * Sends all nodes that the members do not have yet.
     *
     * @throws ConfigException if the tree already has nodes that are not from this import.
     * @throws IncompleteException if the import is incomplete; the message says what to do.
     */
    void run() throws IncompleteException, InterruptedException
    {
        checkLongestNode();
        int next = begin();
        while (next < nodes.size() && !isStopped.getAsBoolean())
        {
            if (inFlight.size() == MAX_IN_FLIGHT)
            {
                await(inFlight.remove());
            }
            final int limit = endOfPart(next);
            send(next, limit);
            next = limit;
        }
        while (!inFlight.isEmpty())
        {
            await(inFlight.remove());
        }
        if (done < nodes.size())
        {
            throw incomplete("the import was interrupted", null);
        }
    }

    /**
     * Finds out whether the members accept the longest command of this import, by sending a no-op of that length. This
     * runs before the import changes anything.
     */
    private void checkLongestNode() throws IncompleteException, InterruptedException
    {
        int longest = 0;
        int longestBytes = 0;
        for (int from = 0, limit; from < nodes.size(); from = limit)
        {
            limit = endOfPart(from);
            final int bytes = commandOf(from, limit).length;
            if (bytes > longestBytes)
            {
                longest = from;
                longestBytes = bytes;
            }
        }
        answerTo(new Sent(longest, tree.submit(Arrays.copyOf(TreeRequest.hello(NO_ORIGIN), longestBytes))));
    }

    /**
     * Sends the first node alone, because the response shows how far an earlier run of this import got. Returns the
     * number of nodes that are already imported.
     */
    private int begin() throws IncompleteException, InterruptedException
    {
        send(0, 1);
        final Position answer = answerTo(inFlight.remove());
        if (answer.error() == TreeError.BAD_VERSION)
        {
            done = answer.number();
            onProgress.accept("resuming after the " + progress() + " that are already imported");
        }
        else
        {
            check(answer);
        }
        return done;
    }

    /** Returns the exclusive end of the part that starts at {@code from}. An oversized node is a part of its own. */
    private int endOfPart(final int from)
    {
        int end = from + 1;
        int bytes = lengthOf(nodes.get(from));
        while (end < nodes.size() && bytes + lengthOf(nodes.get(end)) <= PART_BYTES)
        {
            bytes += lengthOf(nodes.get(end));
            end++;
        }
        return end;
    }

    private static int lengthOf(final ForeignNode node)
    {
        return new RecordWriter().writeText(node.path()).writeAcl(node.acl()).writeStat(node.stat()).length() +
            Integer.BYTES + (node.data() == null ? 0 : node.data().length);
    }

    private byte[] commandOf(final int from, final int limit)
    {
        return TreeRequest.importNodes(
            NO_ORIGIN, new Import(source, zxid, from, limit == nodes.size(), nodes.subList(from, limit)));
    }

    private void send(final int from, final int limit) throws InterruptedException
    {
        inFlight.add(new Sent(from, tree.submit(commandOf(from, limit))));
    }

    private void await(final Sent part) throws IncompleteException, InterruptedException
    {
        check(answerTo(part));
        final long nowNs = System.nanoTime();
        if (nowNs - reportedNs > PROGRESS_INTERVAL_NS)
        {
            reportedNs = nowNs;
            onProgress.accept(progress());
        }
    }

    private String progress()
    {
        return StatusFormat.number(done) + " of " + StatusFormat.number(nodes.size()) + " nodes";
    }

    private Position answerTo(final Sent part) throws IncompleteException, InterruptedException
    {
        try
        {
            return Position.read(part.answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        }
        catch (final TimeoutException ex)
        {
            throw incomplete("no leader has answered for " + TIMEOUT_SECONDS + " s; run 'synod doctor'", ex);
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof IllegalArgumentException)
            {
                throw incomplete(nodes.get(part.from).path() + " is too long for the members: increase their " +
                    "limits.maxCommandLength (" + ex.getCause().getMessage() + ")", ex);
            }
            throw incomplete(ex.getCause().getMessage(), ex);
        }
    }

    private IncompleteException incomplete(final String reason, final Throwable cause)
    {
        return new IncompleteException(reason + ". " + (done == 0 ? "Nothing was imported by this run" :
            progress() + " are imported: run the same command again to resume"), cause);
    }

    private void check(final Position answer) throws IncompleteException
    {
        final String path = nodes.get(Math.min(Math.max(answer.number(), 0), nodes.size() - 1)).path();
        switch (answer.error())
        {
            case TreeError.OK -> done = answer.number();
            case TreeError.NOT_EMPTY -> throw new ConfigException("the cluster already has " +
                StatusFormat.number(answer.number()) + " nodes. If they come from a completed import, there is " +
                "nothing left to do. Otherwise delete them, or start the members with empty data directories");
            case TreeError.OTHER_IMPORT -> throw new ConfigException("the cluster has " +
                StatusFormat.number(answer.number()) + " nodes from an unfinished import of other data: finish " +
                "that import, or start the members with empty data directories");
            case TreeError.BAD_VERSION -> throw incomplete("another import of the same data is running", null);
            case TreeError.NODE_EXISTS, TreeError.NO_NODE -> throw new ConfigException("a client has created " + path +
                ", or deleted its parent, during the import: keep clients away, start the members with empty data " +
                "directories, and import again");
            case TreeError.QUOTA_EXCEEDED ->
                throw incomplete("the tree has reached its heap limit: increase -Xmx on all members", null);
            case TreeError.NO_AUTH -> throw incomplete("the credentials lack the right administer", null);
            default -> throw incomplete("the members refuse " + path + " (error " + answer.error() + ")", null);
        }
    }
}
