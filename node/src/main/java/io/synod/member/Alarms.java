// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;

/**
 * What is wrong with this member now, as its threads have found. Kept in memory, so that it can be read while the disk
 * stands still.
 */
public final class Alarms
{
    private record Raised(String cause, long sinceNs)
    {
    }

    private final Map<AlarmKind, Raised> raised = new EnumMap<>(AlarmKind.class);

    /** Raises an alarm, or gives one that is raised another cause. */
    public synchronized void raise(final AlarmKind kind, final String cause)
    {
        final Raised before = raised.get(kind);
        raised.put(kind, new Raised(Alarm.causeOf(cause), before == null ? System.nanoTime() : before.sinceNs()));
    }

    /** Ends an alarm, if there is one. */
    public synchronized void clear(final AlarmKind kind)
    {
        raised.remove(kind);
    }

    public synchronized boolean isRaised(final AlarmKind kind)
    {
        return raised.containsKey(kind);
    }

    /** The alarm that matters most, not counting logged errors; null if there is none. */
    public Alarm worst()
    {
        return now().stream().filter(alarm -> alarm.kind() != AlarmKind.ERRORS).findFirst().orElse(null);
    }

    /** The alarms that are raised now. */
    public synchronized List<Alarm> now()
    {
        if (raised.isEmpty())
        {
            // An idle node asks fifty times a second, and for each named log.
            return List.of();
        }
        final long nowNs = System.nanoTime();
        return raised.entrySet().stream().map(entry -> new Alarm(entry.getKey(),
            TimeUnit.NANOSECONDS.toMillis(nowNs - entry.getValue().sinceNs()), entry.getValue().cause())).toList();
    }
}
