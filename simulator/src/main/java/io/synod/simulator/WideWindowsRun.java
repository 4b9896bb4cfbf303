// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.function.Consumer;

import io.synod.annotation.Internal;

/**
 * All faults of {@link SimRun}, with clients that append in bursts and have more requests in flight than the members
 * remember one by one. A request whose sequence the members forget too early is never acknowledged.
 */
@Internal
public final class WideWindowsRun
{
    private WideWindowsRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final ClientOptions clients = drawn.clients().withWindow(4 * drawn.limits().rememberedRequests());
        return SimRun.run(drawn.forLog(0, clients), number -> true, lines);
    }
}
