// SPDX-License-Identifier: Apache-2.0
package io.synod.download;

import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.client.ClientCore;
import io.synod.client.loop.ClientConnection;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.HandleTask;
import io.synod.client.loop.LogRoute;
import io.synod.client.loop.RecordRing;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.CommandsInbox;

/** The loop's side of a {@link BackupClient}. It runs the client's orders, and copies the parts into a ring. */
final class BackupTask extends HandleTask implements CommandsInbox
{
    /** Further parts wait in the stream, which applies back pressure to the member. */
    private static final int MAX_BYTES = 1 << 20;
    private static final int POSITION_OFFSET = 8;
    private static final int REFUSAL_OFFSET = 16;
    private static final int BYTES_OFFSET = 24;

    /** See {@link CommandsInbox#onBackupPart}. */
    @FunctionalInterface
    interface PartHandler
    {
        void onPart(int from, long id, long position, int refusal, DirectBuffer buffer, int offset, int length);
    }

    // The state as of the last visit, for any thread.
    volatile long formation;
    /** The {@link MemberSet} of the members that accept no more clients. */
    volatile long refusing;

    private final Queue<Consumer<ClientCore>> orders = new ConcurrentLinkedQueue<>();
    private final RecordRing parts = new RecordRing();
    private ClientConnection line;
    private ClientCore core;

    BackupTask(final ClientLoop loop, final LogRoute route)
    {
        super(loop, route);
    }

    /** Runs an order on the loop. */
    void run(final Consumer<ClientCore> order)
    {
        orders.add(order);
        signal();
    }

    void disconnectFrom(final int memberId)
    {
        run(unused ->
        {
            if (line.links().isUp(memberId))
            {
                line.links().outbox(memberId).sendDisconnect();
            }
        });
    }

    /** Passes the next part to a handler. Returns 0 if there is none. */
    int poll(final PartHandler handler)
    {
        if (!parts.hasNext())
        {
            return 0;
        }
        final DirectBuffer part = parts.buffer();
        final int at = parts.offset();
        handler.onPart(parts.type(), part.getLong(at), part.getLong(at + POSITION_OFFSET),
            part.getInt(at + REFUSAL_OFFSET), part, at + BYTES_OFFSET, parts.length() - BYTES_OFFSET);
        parts.next();
        parts.release();
        return 1;
    }

    @Override
    protected void onTime(final long nowNs)
    {
        core.onTime(nowNs);
    }

    @Override
    protected int work(final long nowNs)
    {
        if (core == null)
        {
            line = loop.connect(this, route);
            line.openCommands(ClientConnection.Stream.DEDICATED);
            core = ClientCore.withoutCommands(line.links(), loop.times(), line.seed());
            core.members().asAdministrator();
            line.receiveWith(core, this);
            onTime(nowNs);
        }
        if (isClosing())
        {
            core.members().disconnect();
            finish();
            return 1;
        }
        while (!orders.isEmpty())
        {
            orders.remove().accept(core);
        }
        if (parts.waitingBytes() < MAX_BYTES)
        {
            line.resumeCommands();
        }
        final int workCount = line.pollCommands() + core.work();
        formation = core.members().formation();
        refusing = Arrays.stream(line.links().memberIds())
            .filter(core.members()::isRefusing).mapToLong(MemberSet::of).sum();
        return workCount;
    }

    @Override
    protected boolean isBusy()
    {
        return core.admin().isWaiting() || formation == 0 || parts.waitingBytes() > 0;
    }

    @Override
    public boolean onCommands(final int from, final long subscriptionId, final CommandsPart part)
    {
        return true;
    }

    @Override
    public void onFeedState(final int from, final long subscriptionId, final long nextSequence, final int refusal)
    {
        // There is no subscription.
    }

    @Override
    public void onBackupPart(
        final int from,
        final long id,
        final long position,
        final int refusal,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final int at = parts.claim(from, BYTES_OFFSET + length);
        parts.claimed().putLong(at, id);
        parts.claimed().putLong(at + POSITION_OFFSET, position);
        parts.claimed().putInt(at + REFUSAL_OFFSET, refusal);
        parts.claimed().putBytes(at + BYTES_OFFSET, buffer, offset, length);
        parts.publish();
        if (parts.waitingBytes() >= MAX_BYTES)
        {
            line.pauseCommands();
        }
    }
}
