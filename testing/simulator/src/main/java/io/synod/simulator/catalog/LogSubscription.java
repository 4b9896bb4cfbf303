// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.ReadMark;
import io.synod.SynodException;
import io.synod.client.SubscriberCore;
import io.synod.failure.Reason;
import io.synod.simulator.cluster.SimCluster;
import io.synod.spi.UnnamedSubscription;
import io.synod.support.SubjectFilter;

/** A subscription to a log of {@link WholeNodes}: the production {@link SubscriberCore} over simulated links. */
public final class LogSubscription implements UnnamedSubscription
{
    private final WholeNodes whole;
    private final int logId;
    private final NodeLinks links;
    private final SubscriberCore core;
    private boolean isClosed;

    /**
     * Creates a subscription. {@code nodeId} is the subscriber's node, or {@link WholeNodes#OUTSIDE}. That node's link
     * failures also affect the subscriber.
     */
    public LogSubscription(
        final WholeNodes whole,
        final int logId,
        final int nodeId,
        final long fromSequence,
        final SubjectFilter filter,
        final CommandHandler handler)
    {
        this.whole = whole;
        this.logId = logId;
        links = new NodeLinks(whole, logId, nodeId, () -> {});
        final SimCluster log = whole.log(logId);
        core = new SubscriberCore(links.all, log.clients.times(), fromSequence,
            (sequence, timeNs, sessionId, buffer, offset, length) ->
            {
                log.order.onRead(sequence, timeNs, sessionId, buffer, offset, length);
                handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
            },
            whole.random.between(0, whole.machines.size() - 1));
        core.filter(filter);
        links.all.deliverRepliesTo(core);
        links.all.deliverCommandsTo(core);
    }

    @Override
    public int poll(final int limit)
    {
        if (isClosed)
        {
            return 0;
        }
        if (whole.isDropped(logId))
        {
            throw new SynodException(Reason.NO_SUCH_LOG, "log " + logId + " was dropped");
        }
        if (core.isTruncated())
        {
            throw new LogTruncatedException(core.nextSequence(), core.firstSequence());
        }
        final long before = core.deliveries();
        links.followNetwork();
        core.onTime(whole.events.nowNs(), limit);
        links.all.pollReplies();
        links.all.pollCommands();
        core.work();
        return (int)(core.deliveries() - before);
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
    public void advance(final ReadMark mark)
    {
        core.mark().copyTo(mark);
    }

    @Override
    public boolean isClosed()
    {
        return isClosed;
    }

    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            core.pause();
            core.members().disconnect();
            links.all.crash();
        }
    }
}
