// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.synod.machines.DirectLog;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A listener that is behind while its watch goes from those that catch up to those that are up to date. */
class SlowListenerTest
{
    private static final int CHANGES = 1_100;
    /** Fewer than 1,024 wait then, and more than half as many. */
    private static final int TOLD_FIRST = 300;

    private final OwnThread thread = new OwnThread();
    private final Store store = Store.on(new DirectLog(new StoreMachine()), thread, () -> 0);
    private final List<Long> heard = new ArrayList<>();

    private void put(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            store.put("watched", new byte[0]).join();
        }
    }

    @Test
    void hearsEachChange()
    {
        store.put("other", new byte[0]).join();
        store.watch(KeyRange.of("watched"), 2, changes ->
        {
            heard.add(changes.get(0).revision());
            if (heard.size() == 1)
            {
                // All others come while it listens to the first one. The group of those that are up to date asks.
                runTimer(1);
            }
            else if (heard.size() == TOLD_FIRST)
            {
                // The group in which this watch caught up looks around once more.
                runTimer(0);
            }
        });
        thread.runTasks();
        assertEquals(2, thread.timers.size(), "both groups wait");
        put(CHANGES);
        runTimer(1);
        put(1);
        for (int i = 0; i < 10; i++)
        {
            runTimer(0);
        }
        assertEquals(LongStream.rangeClosed(3, CHANGES + 3).boxed().toList(), heard);
    }

    private void runTimer(final int index)
    {
        if (index < thread.timers.size())
        {
            thread.timers.remove(index).run();
        }
        thread.runTasks();
    }
}
