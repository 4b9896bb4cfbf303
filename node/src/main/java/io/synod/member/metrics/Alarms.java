// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.NanoClock;

import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;

/** The member's active alarms. They are kept in memory, so that they can be read while the disk is stalled. */
public final class Alarms
{
    private record Raised(String cause, long sinceNs)
    {
    }

    private final Map<AlarmKind, Raised> raised = new EnumMap<>(AlarmKind.class);
    private final NanoClock clock;

    public Alarms(final NanoClock clock)
    {
        this.clock = clock;
    }

    /** Raises an alarm, or updates the cause of an active one. */
    public synchronized void raise(final AlarmKind kind, final String cause)
    {
        final Raised before = raised.get(kind);
        raised.put(kind, new Raised(Alarm.causeOf(cause), before == null ? clock.nanoTime() : before.sinceNs()));
    }

    public synchronized void clear(final AlarmKind kind)
    {
        raised.remove(kind);
    }

    /** Raises an alarm, or clears it if the cause is null. */
    public void set(final AlarmKind kind, final String cause)
    {
        if (cause == null)
        {
            clear(kind);
        }
        else
        {
            raise(kind, cause);
        }
    }

    public synchronized boolean isRaised(final AlarmKind kind)
    {
        return raised.containsKey(kind);
    }

    /** The most severe alarm other than logged errors; null if there is none. */
    public Alarm worst()
    {
        return now().stream().filter(alarm -> alarm.kind() != AlarmKind.ERRORS).findFirst().orElse(null);
    }

    public synchronized List<Alarm> now()
    {
        if (raised.isEmpty())
        {
            // Avoids allocation: an idle node calls this fifty times a second for each log.
            return List.of();
        }
        final long nowNs = clock.nanoTime();
        return raised.entrySet().stream().map(entry -> new Alarm(entry.getKey(),
            TimeUnit.NANOSECONDS.toMillis(nowNs - entry.getValue().sinceNs()), entry.getValue().cause())).toList();
    }
}
