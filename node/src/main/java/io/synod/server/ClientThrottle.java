// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Throttles clients that exceed their {@link ClientLimits}, across all their connections. Throttled commands stay in
 * the client's stream, as under back pressure. Runs on the replica thread, and has no clock.
 */
final class ClientThrottle
{
    /**
     * After a pause, a client may send at once what its limit allows in this time. Some burst is needed, because
     * commands arrive in frames and are read at intervals.
     */
    private static final long BURST_NS = 100_000_000L;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long REPORT_AFTER_NS = 60 * SECOND_NS;

    private final Map<String, Pace> byName = new HashMap<>();
    private ClientLimits limits = ClientLimits.NONE;

    /** One client's limits and throttling state. */
    private static final class Pace
    {
        private final long commandsPerSecond;
        private final long bytesPerSecond;
        /** The time from which the limit on commands allows another append. The next field is the same for bytes. */
        private long commandsDueNs;
        private long bytesDueNs;
        private long throttledNs;
        private long reportedNs;

        private Pace(final long commandsPerSecond, final long bytesPerSecond, final long nowNs)
        {
            this.commandsPerSecond = commandsPerSecond;
            this.bytesPerSecond = bytesPerSecond;
            commandsDueNs = nowNs;
            bytesDueNs = nowNs;
            throttledNs = nowNs - SECOND_NS;
            reportedNs = nowNs - REPORT_AFTER_NS;
        }

        private static long dueNs(final long dueNs, final long nowNs, final long amount, final long perSecond)
        {
            return perSecond == 0 ? nowNs :
                Math.max(dueNs - nowNs, -BURST_NS) + nowNs + amount * SECOND_NS / perSecond;
        }
    }

    /** Sets new limits, and resets the state of all clients. */
    void use(final ClientLimits newLimits)
    {
        limits = newLimits;
        byName.clear();
    }

    boolean isOff()
    {
        return limits.isEmpty();
    }

    private Pace of(final String client, final long nowNs)
    {
        Pace pace = byName.get(client);
        if (pace == null)
        {
            pace = new Pace(
                ClientLimits.limitOf(client, limits.commands()), ClientLimits.limitOf(client, limits.bytes()), nowNs);
            byName.put(client, pace);
        }
        return pace;
    }

    /**
     * Whether a client may append now. A large command is accepted even if it exceeds the limit; the client's next
     * command is delayed to make up for it.
     *
     * @param log gets a line about each throttled client, at most once a minute.
     */
    boolean mayAppend(final String client, final long nowNs, final Consumer<String> log)
    {
        final Pace pace = of(client, nowNs);
        final boolean isByCommands = pace.commandsDueNs - nowNs > 0;
        if (!isByCommands && pace.bytesDueNs - nowNs <= 0)
        {
            return true;
        }
        pace.throttledNs = nowNs;
        if (nowNs - pace.reportedNs >= REPORT_AFTER_NS)
        {
            pace.reportedNs = nowNs;
            log.accept("client '" + client + "' is held back: it appends more than " + (isByCommands ?
                pace.commandsPerSecond + " commands" : pace.bytesPerSecond + " bytes") + " a second");
        }
        return false;
    }

    void onAppended(final String client, final int commands, final int length, final long nowNs)
    {
        final Pace pace = of(client, nowNs);
        pace.commandsDueNs = Pace.dueNs(pace.commandsDueNs, nowNs, commands, pace.commandsPerSecond);
        pace.bytesDueNs = Pace.dueNs(pace.bytesDueNs, nowNs, length, pace.bytesPerSecond);
    }

    /** The number of clients that were throttled in the last second. */
    int throttled(final long nowNs)
    {
        if (byName.isEmpty())
        {
            // Avoids allocating an iterator, since every busy iteration calls this.
            return 0;
        }
        int throttled = 0;
        for (final Pace pace : byName.values())
        {
            throttled += nowNs - pace.throttledNs < SECOND_NS ? 1 : 0;
        }
        return throttled;
    }
}
