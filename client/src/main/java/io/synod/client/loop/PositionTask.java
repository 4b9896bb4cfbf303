// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.client.ClientCore;
import io.synod.client.PositionSaver;
import io.synod.protocol.Proposal;
import io.synod.session.NameReader;

/**
 * The loop's side of a {@link NamedSubscription}. It asks the leader for the position, and then saves what the
 * application has handled about once a second, and when it closes.
 */
final class PositionTask extends HandleTask
{
    /** The saved position of a subscription that has not handled any command yet. */
    static final long FIRST = 1;

    private static final long SAVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** An application that has not opened its reader this long after the lookup polls rarely. */
    private static final long NEGLECT_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The position to save. The application raises it. */
    final AtomicLong wanted;
    /** The position that must be saved without a delay. */
    volatile long urgent;
    /** The position as the leader last reported it; 0 until then. */
    volatile long saved;
    /** A code of {@link Proposal}, or 0. Nothing is saved until the application has reset it. */
    volatile long refusal;
    volatile boolean wasReplaced;

    private final String name;
    private final long filterId;
    /** Null once it has run. */
    private Runnable onNeglect;
    private ClientCore core;
    private PositionSaver saver;
    private boolean isAsking;
    private boolean mustAsk = true;
    private long askedNs;
    private long answeredNs;
    private boolean hasDeadline;
    private long deadlineNs;

    /** {@code onNeglect} runs on the loop, once, soon after the position is known. */
    PositionTask(
        final LogEndpoint log, final String name, final long from, final long filterId, final Runnable onNeglect)
    {
        super(log.loop(), log.route());
        this.name = name;
        this.filterId = filterId;
        this.onNeglect = onNeglect;
        wanted = new AtomicLong(from);
    }

    private void connect(final long nowNs)
    {
        loop.connect(this, route);
        core = ClientCore.withoutCommands(connection.links(), loop.times(), connection.seed());
        core.members().asReader();
        saver = new PositionSaver(core, new NameReader(filterId, loop.nextRandom() | 1, NameReader.NO_ID));
        connection.receiveWith(core, null);
        waits = connection.waits;
        onTime(nowNs);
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
            connect(nowNs);
        }
        takeReply(nowNs);
        if (isClosing() && tryClose(nowNs))
        {
            return 1;
        }
        if (!isAsking && refusal == 0 && !wasReplaced && isSaveDue(nowNs))
        {
            ask(nowNs);
        }
        if (onNeglect != null && saved != 0 && nowNs - answeredNs >= NEGLECT_NS)
        {
            onNeglect.run();
            onNeglect = null;
        }
        final int workCount = core.work();
        if (waits.isDue(nowNs))
        {
            waits.update(nowNs, "a named subscription", isAsking ? core.members().obstacle() : 0, core.members());
        }
        return workCount;
    }

    private void takeReply(final long nowNs)
    {
        if (isAsking && !saver.isWaiting())
        {
            isAsking = false;
            answeredNs = nowNs;
            // There is no position if the name was removed concurrently, or another client took the last free slot.
            mustAsk = saver.refusal() != 0 || saver.savedSequence() == 0;
            refusal = saver.refusal();
            saved = saver.savedSequence();
            wakeWaiter();
        }
        if (!wasReplaced && core.members().wasReplaced())
        {
            wasReplaced = true;
            wakeWaiter();
        }
    }

    /**
     * The first position after {@link #FIRST} is saved at once, because members do not retain the log for a
     * subscription that is still saved at {@link #FIRST}.
     */
    private boolean isSaveDue(final long nowNs)
    {
        return mustAsk ||
            wanted.getAcquire() > saved && (saved == FIRST || urgent > saved || nowNs - askedNs >= SAVE_INTERVAL_NS);
    }

    private void ask(final long nowNs)
    {
        askedNs = isAsking ? askedNs : nowNs;
        isAsking = true;
        saver.save(name, wanted.getAcquire());
    }

    /** Saves the position, with a short timeout. If no leader responds, the previously saved position remains. */
    private boolean tryClose(final long nowNs)
    {
        if (!hasDeadline)
        {
            hasDeadline = true;
            // Count the time already spent without a leader. Otherwise each of many subscriptions would wait in turn.
            final boolean isStuck = isAsking && core.members().obstacle() != 0;
            deadlineNs = (isStuck ? askedNs : nowNs) + 2 * loop.times().retryIntervalNs();
            if (saved != 0 && wanted.getAcquire() > saved)
            {
                ask(nowNs);
            }
        }
        // Wait for the first position too, or the next reader of a new name would apply its own start.
        final boolean isLookupDue = mustAsk && saved == 0 && refusal == 0;
        if ((isAsking || isLookupDue) && !wasReplaced && nowNs - deadlineNs < 0)
        {
            return false;
        }
        core.members().disconnect();
        finish();
        return true;
    }

    @Override
    protected boolean isBusy()
    {
        return isAsking || isClosing();
    }
}
