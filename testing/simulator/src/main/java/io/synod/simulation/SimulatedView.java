// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.function.Consumer;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.ErrorPolicy;
import io.synod.ForwardingLog;
import io.synod.Listener;
import io.synod.LogTruncatedException;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;

/** A view of a simulated log, whose listeners run in virtual time too. */
final class SimulatedView extends ForwardingLog
{
    private final VirtualProcess process;
    private final OrderedLog view;

    SimulatedView(final VirtualProcess process, final OrderedLog view)
    {
        super(view);
        this.process = process;
        this.view = view;
    }

    @Override
    public <T> Listener listen(
        final Start start, final Codec<T> codec, final ErrorPolicy policy, final Consumer<Message<T>> onMessage)
    {
        return new SimulatedListener(process, view, start, policy, codec.handler(onMessage));
    }

    @Override
    public Listener listen(final Start start, final CommandHandler handler)
    {
        return new SimulatedListener(process, view, start, ErrorPolicy.stop(), handler);
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        return new SimulatedView(process, view.filter(patterns));
    }

    @Override
    public OrderedLog allowGaps(final Consumer<LogTruncatedException> onGap)
    {
        return new SimulatedView(process, view.allowGaps(onGap));
    }
}
