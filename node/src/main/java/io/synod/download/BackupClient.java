// SPDX-License-Identifier: Apache-2.0
package io.synod.download;

import java.io.IOException;
import java.util.function.BooleanSupplier;

import org.agrona.DirectBuffer;

import io.synod.backup.BackupDamage;
import io.synod.backup.BackupWriter;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LogEndpoint;
import io.synod.client.loop.LogRoute;
import io.synod.handle.Closing;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.RequestInbox;

/** Downloads a backup of a member's log. The calling thread writes it while it waits. */
public final class BackupClient implements AutoCloseable
{
    private static final long REPEAT_NS = 200_000_000L;
    private static final long HOLD_REPEAT_NS = 1_000_000_000L;
    private static final long SILENCE_NS = 10_000_000_000L;
    private static final long PARK_NS = 1_000_000L;

    private final ClientLoop loop;
    private final BackupTask task;
    /** Runs after the task has closed. */
    private final Runnable onClosed;
    private final long bytesPerSecond;

    private int memberId;
    private BackupKind kind = BackupKind.COPY;
    private long backupId;
    private boolean isAsking;
    private BackupWriter writer;
    private long heardNs;
    private String refusal;
    private IOException failure;
    private volatile boolean isConfirmed;

    /** Takes ownership of a main log's loop. {@code bytesPerSecond} is the maximum rate at which a member may send. */
    public BackupClient(final ClientLoop loop, final long bytesPerSecond)
    {
        this(loop, null, loop::close, bytesPerSecond);
    }

    /** Connects to a log of a client. */
    public BackupClient(final LogEndpoint log, final long bytesPerSecond)
    {
        this(log.loop(), log.route(), () -> {}, bytesPerSecond);
    }

    private BackupClient(
        final ClientLoop loop, final LogRoute route, final Runnable onClosed, final long bytesPerSecond)
    {
        this.loop = loop;
        this.onClosed = onClosed;
        this.bytesPerSecond = bytesPerSecond;
        task = new BackupTask(loop, route);
        task.signal();
        try
        {
            loop.awaitOpen();
        }
        catch (final Throwable ex)
        {
            close();
            throw ex;
        }
    }

    /** Makes copies provisional: a member does not record one as its last backup until {@link #confirm} is called. */
    public BackupClient provisional()
    {
        kind = BackupKind.PROVISIONAL_COPY;
        return this;
    }

    /**
     * Asks a member to record that a complete backup was written.
     *
     * @return false if the member has not responded.
     */
    public boolean confirm(final int to, final BooleanSupplier isStopped)
    {
        isConfirmed = false;
        final long startNs = System.nanoTime();
        task.run(core -> core.admin().ask(to, REPEAT_NS, (member, nonce) -> member.sendAskBackup(
            BackupKind.CONFIRMATION, 0, 0, RequestInbox.MIN_BACKUP_RATE), Void.class, (member, reply) -> false));
        while (!isConfirmed && System.nanoTime() - startNs < SILENCE_NS && !isStopped.getAsBoolean())
        {
            idle(work());
        }
        task.run(core -> core.admin().cancel());
        return isConfirmed;
    }

    /** Returns the id that the log got when it was formed or restored, or 0 if no member reports one in time. */
    public long awaitFormation(final BooleanSupplier isOver)
    {
        while (task.formation == 0 && !isOver.getAsBoolean())
        {
            idle(work());
        }
        return task.formation;
    }

    /**
     * Asks a member to keep what a copy needs to end the log at any command from now on. The hold lasts while {@link
     * #pollHold} is called, and until {@link #close}.
     */
    public BackupClient requestHold(final int to)
    {
        // The member handles requests in order, so its status confirms the hold. Repeating the request restores a hold
        // that has ended with the connection.
        task.run(core -> core.admin().ask(to, HOLD_REPEAT_NS,
            (member, nonce) -> member.sendAskBackup(BackupKind.HOLD, 0, 0, RequestInbox.MIN_BACKUP_RATE) &&
            (isConfirmed || member.sendAskStatus(nonce)),
            MemberStatus.class, (member, status) ->
            {
                isConfirmed = true;
                return false;
            }));
        return this;
    }

    /** Keeps the hold alive, without blocking. Returns whether the member has received the request. */
    public boolean pollHold()
    {
        work();
        return isConfirmed;
    }

    private int work()
    {
        task.refuseIfFailed();
        return loop.host().poll() + task.poll(this::onPart);
    }

    private void idle(final int workCount)
    {
        if (workCount == 0)
        {
            loop.host().park(PARK_NS);
        }
    }

    /**
     * Copies the log of a member. After a failure, the member may keep sending until the next copy or {@link #close}.
     *
     * @param leastSlot the slot that the backup must reach; the member waits until that slot is decided.
     * @param into      an open writer; its contents are discarded first.
     * @param isStopped polled periodically to cancel the copy.
     * @return null if everything was written; the caller then finishes the writer. Otherwise the reason why this member
     *     failed, and the caller should try another.
     * @throws IOException if the file cannot be written.
     */
    public String copy(
        final int from, final long leastSlot, final BackupWriter into, final BooleanSupplier isStopped)
        throws IOException
    {
        // A request to the same member replaces the previous copy. It could overtake a disconnect, which would end it.
        if (writer != null && memberId != from)
        {
            task.disconnectFrom(memberId);
        }
        into.startAgain();
        writer = into;
        memberId = from;
        backupId++;
        refusal = null;
        heardNs = System.nanoTime();
        // The reply is the first part of the backup, on the command stream.
        final long id = backupId;
        task.run(core -> core.admin().ask(from, REPEAT_NS, (member, nonce) ->
            member.sendAskBackup(kind, id, leastSlot, bytesPerSecond), Void.class, (member, reply) -> false));
        isAsking = true;
        while (!writer.isComplete() && refusal == null && failure == null)
        {
            final long nowNs = System.nanoTime();
            if (isStopped.getAsBoolean() || Thread.currentThread().isInterrupted())
            {
                refusal = "was not asked for the rest, because the backup was interrupted";
            }
            else if (nowNs - heardNs >= SILENCE_NS)
            {
                refusal = "has sent nothing for " + SILENCE_NS / 1_000_000_000L + " s";
            }
            idle(takeParts(nowNs));
            if (MemberSet.contains(task.refusing, from))
            {
                refusal = "accepts no more clients: raise its option maxConnections, or close some clients";
            }
        }
        if (failure != null)
        {
            throw failure;
        }
        return refusal;
    }

    /** Polls the next parts, unless the writer is full, which applies back pressure to the member. */
    private int takeParts(final long nowNs)
    {
        try
        {
            if (writer.pollCapacity())
            {
                return work();
            }
            heardNs = nowNs;
        }
        catch (final IOException notWritten)
        {
            failure = notWritten;
        }
        return 0;
    }

    @Override
    public void close()
    {
        Closing.closeAll(task::close, onClosed::run);
    }

    private void onPart(
        final int from,
        final long id,
        final long position,
        final int partRefusal,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        isConfirmed |= id == 0;
        if (id == 0 || from != memberId || id != backupId || refusal != null || failure != null ||
            writer.isComplete())
        {
            return;
        }
        if (isAsking)
        {
            isAsking = false;
            task.run(core -> core.admin().cancel());
        }
        heardNs = System.nanoTime();
        if (partRefusal != Refusals.NONE)
        {
            refusal = partRefusal == Refusals.BACKUP_LIMIT ? "is sending a backup to another client" :
                "cannot read all of its log or its snapshots";
        }
        else if (position != writer.length())
        {
            refusal = "skipped part of the backup at byte " + writer.length();
        }
        else
        {
            write(buffer, offset, length);
        }
    }

    private void write(final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            writer.write(buffer, offset, length);
        }
        catch (final BackupDamage damage)
        {
            refusal = "sent damaged data: " + damage.getMessage();
        }
        catch (final IOException notWritten)
        {
            failure = notWritten;
        }
    }
}
