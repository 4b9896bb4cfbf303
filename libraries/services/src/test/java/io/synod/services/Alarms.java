// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.time.Duration;

/** A service whose timers fire at the same time. */
@Emits(Alarms.Rang.class)
interface Alarms
{
    record Rang(int number)
    {
    }

    /** Sets timers that are all due at the next entry of the log. Each emits an event for the key. */
    @Command
    void set(String key, int count);

    static Service<State> create()
    {
        return Service.of(Alarms.class, State::new);
    }

    final class State implements Alarms, ServiceCallbacks<String>
    {
        private final ServiceContext context;
        private int rung;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public void set(final String key, final int count)
        {
            for (int i = 0; i < count; i++)
            {
                context.schedule(key + i, context.now().plus(Duration.ofNanos(1)), key);
            }
        }

        @Override
        public void onTimer(final String key)
        {
            context.emit(key, new Rang(++rung));
        }
    }
}
