// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import io.synod.bench.load.Orders;
import io.synod.bench.load.RunSpec;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.store.Watch;

/**
 * A process with many watches of a store, each on its own key. The first watch's listener blocks forever. It prints
 * {@code READY} when all have started, and at the next order prints {@link #TOLD} and exits.
 */
public final class WatcherMain
{
    /** Prefix of the last line: the number of changes that the watches received. */
    public static final String TOLD = "TOLD ";

    private WatcherMain()
    {
    }

    /**
     * Watches until it is told to end. Arguments: the file that {@link RunSpec#write} wrote, and the number of watches.
     *
     * @throws Exception if a watch does not begin.
     */
    public static void main(final String[] args) throws Exception
    {
        final RunSpec spec = RunSpec.read(Path.of(args[0]));
        final Orders orders = new Orders(System.in);
        final LongAdder told = new LongAdder();
        final CountDownLatch end = new CountDownLatch(1);
        try (SynodClient log = SynodClient.connect(ClientConfig.load(SynodContender.clientProperties(spec.setup())));
            Store store = Store.on(log))
        {
            log.awaitLeader(Duration.ofMinutes(1));
            final List<Watch> watches = new ArrayList<>();
            watches.add(store.watch(KeyRange.of(StoreLoadClient.key(0)), 0, changes -> await(end)));
            for (int i = 1; i < Integer.parseInt(args[1]); i++)
            {
                watches.add(store.watch(KeyRange.of(StoreLoadClient.key(i)), 0, changes -> told.add(changes.size())));
            }
            for (final Watch watch : watches)
            {
                watch.started().get(1, TimeUnit.MINUTES);
            }
            System.out.println("READY");
            final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
            while (!orders.isToStop())
            {
                idle.idle();
            }
            System.out.println(TOLD + told.sum());
            end.countDown();
        }
    }

    private static void await(final CountDownLatch end)
    {
        try
        {
            end.await();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
