// SPDX-License-Identifier: Apache-2.0
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;
import io.synod.services.Adapter;
import io.synod.services.Adapters;
import io.synod.services.Command;
import io.synod.services.Query;
import io.synod.services.Service;
import io.synod.services.ServiceClient;
import io.synod.services.ServiceContext;

/**
 * Wrote what is new in logs-1.1.0.zip, with release 1.1.0, after the other writers: a log with subjects, failed
 * conditions and a filtered name, and a service with the shapes of that release. The member also had the machine kinds
 * that {@link #apply} returns. The numbers 1 to 10 are in snapshots, and 11 to 20 only in the journals.
 * <p>
 * With a second argument, it wrote the same subjects to the main log of the three members in cluster-1.1.0.zip.
 */
public final class SubjectsWriter implements Function<Path, List<MachineKind>>
{
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    public interface Booking<T>
    {
        @Command boolean reserve(T seat);
    }

    @Adapters(Theater.Bits.class)
    public interface Theater extends Booking<Integer>
    {
        class Bits implements Adapter<BitSet, long[]>
        {
            public long[] store(final BitSet bits)
            {
                return bits.toLongArray();
            }

            public BitSet restore(final long[] words)
            {
                return BitSet.valueOf(words);
            }
        }

        @Query BitSet taken();
        @Query long tickets();
    }

    /** Holds the context, although it is not the service's own class. */
    static final class BoxOffice
    {
        final ServiceContext context;
        long lastId;
        long tickets;

        BoxOffice(final ServiceContext context)
        {
            this.context = context;
        }
    }

    public static final class TheaterState implements Theater
    {
        private final BitSet taken = new BitSet();
        private final BoxOffice office;

        public TheaterState(final ServiceContext context)
        {
            office = new BoxOffice(context);
        }

        public boolean reserve(final Integer seat)
        {
            if (taken.get(seat))
            {
                return false;
            }
            taken.set(seat);
            office.lastId = office.context.newId();
            office.tickets++;
            return true;
        }

        public BitSet taken()
        {
            return taken;
        }

        public long tickets()
        {
            return office.tickets;
        }
    }

    public List<MachineKind> apply(final Path directory)
    {
        return List.of(new GraphsWriter.Kind("theater", context -> Service.of(Theater.class, TheaterState::new)));
    }

    public static void main(final String[] args) throws Exception
    {
        try (SynodClient client = SynodClient.builder(args[0]).connect())
        {
            if (args.length > 1)
            {
                fillStock(client, client.admin());
                return;
            }
            client.logs().create("stock", LogOptions.defaults()).get();
            fillStock(client.log("stock"), client.admin("stock"));

            client.logs().create("theater", LogOptions.defaults().withMachine("theater")).get();
            final Theater theater =
                ServiceClient.of(Theater.class, client.log("theater")).withTimeout(TIMEOUT).blocking();
            for (int i = 1; i <= 20; i++)
            {
                theater.reserve(i);
                if (i == 10)
                {
                    System.out.println("theater: " + client.admin("theater").takeSnapshot(0, TIMEOUT));
                }
            }
        }
    }

    /** Command i has the subject stock.(i mod 3). The name "billing" has read stock.1 through command 10. */
    private static void fillStock(final OrderedLog log, final ClusterAdmin admin) throws Exception
    {
        for (int i = 1; i <= 20; i += 2)
        {
            log.publish(Append.all(List.of(item(i), item(i + 1))).unlessSubjectAfter(i - 1)).get();
            if (!log.publish(item(i).unlessSubjectAfter(0)).handle((sequence, ex) -> isConflict(ex)).get())
            {
                throw new IllegalStateException("no conflict after command " + i);
            }
            if (i == 9)
            {
                try (Listener billing =
                    log.filter("stock.1").listen("billing", Start.sequence(1), Codec.utf8(), message -> {}))
                {
                    billing.awaitCaughtUp(TIMEOUT);
                }
                System.out.println("stock: " + admin.takeSnapshot(0, TIMEOUT));
            }
        }
    }

    private static boolean isConflict(final Throwable ex)
    {
        return ex != null && (ex instanceof ConflictException || isConflict(ex.getCause()));
    }

    private static Append item(final int number)
    {
        return Append.to("stock." + number % 3, Integer.toString(number), Codec.utf8());
    }
}
