// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.synod.ReplicatedStateMachine;
import io.synod.services.contract.PresenceCommands;
import io.synod.services.contract.Refusal;
import io.synod.services.events.EventQuery;

/** The presences that clients hold. Each is a timer that renewals postpone. */
public final class Presences
{
    static final int MAX_COUNT = 100_000;

    /** A timer that fires later than this has waited for a leader, and so has any renewal. */
    private static final long LATE_NS = 500_000_000L;
    /** A timer's payload has the timeout, and whether this is the extra one after an outage. */
    private static final int PAYLOAD_LENGTH = Long.BYTES + 1;

    private final NamedTimers timers = new NamedTimers(1);
    private final Map<String, Integer> holders = new HashMap<>();

    /** Is told a name whose last presence has ended. */
    private final Consumer<String> onEnded;

    public Presences(final Consumer<String> onEnded)
    {
        this.onEnded = onEnded;
    }

    void start(final ReplicatedStateMachine.Timers logTimers)
    {
        timers.start(logTimers);
    }

    public boolean has(final String name)
    {
        return holders.containsKey(name);
    }

    public int count()
    {
        return timers.all().size();
    }

    /** Executes one of the {@link PresenceCommands}, and returns its result. */
    Object execute(final RequestReader.Call call, final long timeNs) throws Refusal
    {
        final String name = (String)call.arguments()[0];
        final String key = call.arguments()[1] + " " + name;
        final NamedTimers.Timer held = timers.get(key);
        switch (call.method().name)
        {
            case "@hold" ->
            {
                hold(name, key, (Long)call.arguments()[2], timeNs);
                return null;
            }
            case "@renew" ->
            {
                if (held != null)
                {
                    postpone(key, timeoutMsOf(held), timeNs, false);
                }
                return held != null;
            }
            default ->
            {
                if (timers.cancel(key))
                {
                    end(name);
                }
                return null;
            }
        }
    }

    private void hold(final String name, final String key, final long timeoutMs, final long timeNs) throws Refusal
    {
        if (name.isEmpty() || name.length() > EventQuery.MAX_KEY_LENGTH ||
            timeoutMs < PresenceCommands.MIN_TIMEOUT_MS || timeoutMs > PresenceCommands.MAX_TIMEOUT_MS)
        {
            throw new Refusal(Refusal.MALFORMED, "a presence needs a name of 1 to " + EventQuery.MAX_KEY_LENGTH +
                " characters, and a timeout from 1 second to 1 hour");
        }
        if (timers.get(key) == null)
        {
            if (count() >= MAX_COUNT)
            {
                throw new Refusal(Refusal.FULL, "the service has " + MAX_COUNT + " presences: close some first");
            }
            holders.merge(name, 1, Integer::sum);
        }
        postpone(key, timeoutMs, timeNs, false);
    }

    private void postpone(final String key, final long timeoutMs, final long timeNs, final boolean isGrace)
    {
        timers.schedule(key, timeNs + TimeUnit.MILLISECONDS.toNanos(timeoutMs),
            ByteBuffer.allocate(PAYLOAD_LENGTH).putLong(timeoutMs).put((byte)(isGrace ? 1 : 0)).array());
    }

    private static long timeoutMsOf(final NamedTimers.Timer timer)
    {
        return ByteBuffer.wrap(timer.payload()).getLong();
    }

    private static String nameOf(final NamedTimers.Timer timer)
    {
        return timer.name().substring(timer.name().indexOf(' ') + 1);
    }

    /** Ends a presence whose timer has fired. After an outage of the cluster, its holder gets one more timeout. */
    void onTimer(final long id, final long timeNs)
    {
        final NamedTimers.Timer timer = timers.take(id);
        if (timer != null && timeNs - timer.deadlineNs() > LATE_NS && timer.payload()[Long.BYTES] == 0)
        {
            postpone(timer.name(), timeoutMsOf(timer), timeNs, true);
        }
        else if (timer != null)
        {
            end(nameOf(timer));
        }
    }

    /** Ends a presence without the callback, which is what has failed. Returns false if there is no such timer. */
    boolean onTimerSkipped(final long id)
    {
        final NamedTimers.Timer timer = timers.take(id);
        if (timer != null)
        {
            removeHolder(nameOf(timer));
        }
        return timer != null;
    }

    private void removeHolder(final String name)
    {
        holders.compute(name, (key, count) -> count == 1 ? null : count - 1);
    }

    private void end(final String name)
    {
        removeHolder(name);
        if (!has(name))
        {
            onEnded.accept(name);
        }
    }

    void writeTo(final DataOutputStream out) throws IOException
    {
        timers.writeTo(out);
    }

    public void restore(final DataInputStream in) throws IOException
    {
        timers.restore(in);
        holders.clear();
        for (final NamedTimers.Timer timer : timers.all())
        {
            NamedTimers.require(timer.payload().length == PAYLOAD_LENGTH);
            holders.merge(nameOf(timer), 1, Integer::sum);
        }
    }
}
