// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.function.Consumer;

import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.ClientTimes;
import io.synod.client.Members;
import io.synod.client.SubscriberCore;
import io.synod.failure.Reason;
import io.synod.handle.Handle;
import io.synod.handle.UsedHandle;
import io.synod.protocol.MemberSet;

/** A subscription over Aeron. The thread that polls it does all its work. Any thread may close it. */
public final class RemoteSubscription extends UsedHandle implements Subscription
{
    private final ClientConnection connection;
    private final SubscriberCore core;
    private final NanoClock clock = SystemNanoClock.INSTANCE;
    private final Consumer<Handle> onClose;

    /**
     * Opens a subscription.
     *
     * @param fromSequence first command to read, at least 1.
     * @param onClose      called when it is closed.
     */
    public RemoteSubscription(
        final ClientConnection connection,
        final ClientTimes times,
        final long fromSequence,
        final CommandHandler handler,
        final Consumer<Handle> onClose)
    {
        this.connection = connection;
        this.onClose = onClose;
        final int[] memberIds = connection.links().memberIds();
        final int preferred = memberIds[(int)Long.remainderUnsigned(connection.seed(), memberIds.length)];
        core = new SubscriberCore(connection.links(), times, fromSequence, handler, preferred);
        connection.hear(core, core);
    }

    @Override
    public int poll(final int limit)
    {
        if (!use.tryUse())
        {
            return 0;
        }
        try
        {
            final long before = core.nextSequence();
            final long nowNs = clock.nanoTime();
            core.onTime(nowNs, limit);
            connection.work();
            connection.pollReplies();
            if (limit > 0)
            {
                connection.pollCommands();
            }
            core.work();
            if (connection.waits().isDue(nowNs))
            {
                connection.waits().update(nowNs, "a subscription", obstacle(), core.members());
            }
            final int handed = (int)(core.nextSequence() - before);
            if (handed == 0 && core.isTruncated())
            {
                throw new LogTruncatedException(core.nextSequence(), core.firstSequence());
            }
            if (handed == 0 && core.isReplaced())
            {
                throw replaced();
            }
            return handed;
        }
        finally
        {
            endUse();
        }
    }

    /** A subscription needs no leader, only a member that serves it. */
    private long obstacle()
    {
        final Members members = core.members();
        return members.nextServing(Members.NOBODY, MemberSet.EMPTY) == Members.NOBODY ? members.obstacle() : 0;
    }

    /** What a subscription throws whose cluster was replaced by another one. */
    static IllegalStateException replaced()
    {
        return new SynodException(Reason.CLUSTER_REPLACED,
            "the members now belong to a new cluster, perhaps restored from a backup, " +
            "whose log may differ from what was read. Subscribe again, from a command that both clusters have");
    }

    @Override
    public boolean isServed()
    {
        return core.isServed();
    }

    @Override
    public long nextSequence()
    {
        return core.nextSequence();
    }

    @Override
    protected void letGo()
    {
        try
        {
            core.members().disconnect();
            connection.workOut();
        }
        catch (final AgentTerminationException ex)
        {
            // The media driver has dropped this client already: the members do so after a timeout.
        }
        finally
        {
            CloseHelper.closeAll(connection, () -> onClose.accept(this));
        }
    }
}
