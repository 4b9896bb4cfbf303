// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;
import io.synod.tree.TreeOp.Lifetime;
import io.synod.tree.TreeRequest.Change;
import io.synod.tree.TreeRequest.Origin;
import io.synod.tree.TreeRequest.Position;

/**
 * Sends many changes without waiting for any, as clients do who count on their order: whoever sees the last one sees
 * all. {@link TreeWitness} checks that none is done without those before it. When one is lost, it goes on with its
 * session as at a new connection.
 */
final class PipeUser implements Program
{
    /** In front of the number of a node. */
    static final String PIPE = "/pipe-";
    private static final int ROUNDS = 12;
    private static final int MAX_CHANGES = 8;
    private static final byte[] PASSWORD = new byte[16];
    private static final int TIMEOUT_MS = 40_000;

    private ProgramHost host;
    private long session;
    private long attachment;
    private int number;
    private int round;
    private String pipe;

    @Override
    public CompletableFuture<Void> start(final ProgramHost newHost)
    {
        host = newHost;
        return attach();
    }

    private Origin origin()
    {
        return new Origin(host.number(), ++number);
    }

    private CompletableFuture<Void> attach()
    {
        if (round == ROUNDS)
        {
            return CompletableFuture.completedFuture(null);
        }
        pipe = PIPE + host.number() + "-" + Integer.toHexString(host.random().nextInt()) + "-";
        number = 0;
        final byte[] command = session == 0 ? TreeRequest.open(origin(), PASSWORD, TIMEOUT_MS) :
            TreeRequest.attach(origin(), session, PASSWORD, TIMEOUT_MS, Long.MAX_VALUE);
        return host.log().submit(command).handle((answer, lost) -> answer).thenCompose(answer ->
        {
            if (answer != null)
            {
                final Position position = Position.read(answer);
                session = session == 0 ? position.zxid() : session;
                attachment = position.step();
            }
            return answer == null ? attach() : send(0);
        });
    }

    private CompletableFuture<Void> send(final int first)
    {
        if (++round >= ROUNDS)
        {
            return CompletableFuture.completedFuture(null);
        }
        final List<CompletableFuture<Boolean>> sent = new ArrayList<>();
        final int limit = first + 1 + host.random().nextInt(MAX_CHANGES);
        for (int i = first; i < limit; i++)
        {
            final TreeOp next = new TreeOp.Create(pipe + i, null, Acl.OPEN, Lifetime.PERSISTENT, false, 0);
            sent.add(host.log().submit(TreeRequest.change(origin(),
                new Change(session, attachment, List.of(), false, List.of(next)))).handle((answer, lost) ->
                    answer != null));
        }
        return CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new)).thenCompose(done ->
            sent.stream().allMatch(CompletableFuture::join) ? send(limit) : attach());
    }
}
