// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.function.Consumer;
import java.util.function.LongFunction;

/** A subscription that reports the commands that retention has deleted, and continues after them. */
final class AcrossGaps extends Resubscribing
{
    private final Consumer<LogTruncatedException> onGap;
    private final LongFunction<Subscription> resume;

    /** {@code resume} opens the next subscription at a sequence. */
    AcrossGaps(
        final Subscription first, final Consumer<LogTruncatedException> onGap, final LongFunction<Subscription> resume)
    {
        this.onGap = onGap;
        this.resume = resume;
        commands = first;
    }

    @Override
    public int poll(final int limit)
    {
        try
        {
            return commands.poll(limit);
        }
        catch (final LogTruncatedException ex)
        {
            resubscribe(ex);
            return 0;
        }
    }

    @Override
    void resubscribe(final LogTruncatedException gap)
    {
        if (gap.wantedSequence() != commands.nextSequence())
        {
            // The handler has thrown it, for another subscription.
            throw gap;
        }
        onGap.accept(gap);
        switchTo(resume.apply(gap.firstSequence()));
    }

    @Override
    boolean isChecked()
    {
        return !(commands instanceof DelegatingSubscription inner) || inner.isChecked();
    }
}
