// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.Map;
import java.util.TreeMap;

/** Versions of one service. Each has its own types, as it would in its own jar. */
@SuppressWarnings("SameNameButDifferent")
final class Ledgers
{
    private Ledgers()
    {
    }

    @Emits(V1.Booked.class)
    interface V1
    {
        enum Kind
        {
            CASH
        }

        record Entry(String account, long amount, Kind kind)
        {
        }

        record Booked(long number)
        {
        }

        @Command
        Entry book(Entry entry);

        @Query
        long count();

        static Service<State> create()
        {
            return Service.of(V1.class, State::new);
        }

        final class State implements V1
        {
            private final ServiceContext context;
            private final Map<String, Entry> last = new TreeMap<>();
            private long count;

            State(final ServiceContext context)
            {
                this.context = context;
            }

            @Override
            public Entry book(final Entry entry)
            {
                last.put(entry.account(), entry);
                context.broadcast(new Booked(++count));
                return entry;
            }

            @Override
            public long count()
            {
                return count;
            }
        }
    }

    /** Adds a method, an enum constant, and a field to the state, to an argument and to an event. */
    @Emits(V2.Booked.class)
    interface V2
    {
        enum Kind
        {
            CASH, CARD
        }

        record Entry(String memo, String account, long amount, Kind kind)
        {
        }

        record Booked(long number, long turnover)
        {
        }

        @Command
        Entry book(Entry entry);

        @Query
        long count();

        @Command
        long turnover();

        static Service<State> create()
        {
            return Service.of(V2.class, State::new).withVersion(2);
        }

        class State implements V2, ServiceCallbacks<Void>
        {
            final ServiceContext context;
            private final Map<String, Entry> last = new TreeMap<>();
            private long turnover;
            private long count;

            State(final ServiceContext context)
            {
                this.context = context;
            }

            @Override
            public Entry book(final Entry entry)
            {
                last.put(entry.account(), entry);
                turnover += entry.amount();
                context.broadcast(new Booked(++count, turnover));
                return entry;
            }

            @Override
            public long count()
            {
                return count;
            }

            @Override
            public long turnover()
            {
                return turnover;
            }

            @Override
            public void onUpgrade(final int version)
            {
                turnover += version == 2 ? 1000 * last.size() : 0;
            }
        }
    }

    /** Changes what a method does, without waiting for the new version. */
    static final class Hasty extends V2.State
    {
        Hasty(final ServiceContext context)
        {
            super(context);
        }

        @Override
        public Entry book(final Entry entry)
        {
            return super.book(new Entry(entry.memo(), entry.account(), entry.amount() + 1, entry.kind()));
        }
    }

    /** Removes a method and a field, and changes a type. */
    interface Broken
    {
        @Query
        int count();

        final class State implements Broken
        {
            @Override
            public int count()
            {
                return 0;
            }
        }
    }
}
