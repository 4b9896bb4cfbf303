// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.logging.Logger;

import io.synod.services.runtime.Failures;

/** A service for fuzzing. It has every kind of type in its requests, results, events, timers and state. */
@Emits({Depot.Parcel.class, Depot.Notice.class})
interface Depot
{
    /** Valid requests, in which {@code '} stands for {@code "}. */
    List<String> COMMANDS = List.of(
        "{'count':['tea',-12,345678901234]}",
        "{'store':['ann',{'name':'t\\u00e9a','size':'SMALL','label':{'Price':{'amount':1.50,'cents':150}}," +
            "'tags':['b','a'],'weights':{'LARGE':[0.5,1e3]},'inner':[{'name':'cup','size':'LARGE'}]}]}",
        "{'store':['bob',{'name':'ü','label':{'Code':{'id':'00000000-0000-0001-0000-000000000002','bars':'AQI='," +
            "'digits':[1,2],'letter':'x','isValid':true,'small':-1,'ratio':0.25,'names':{'7':'seven'}}}}]}",
        "{'remind':['PT1S',{'Due':{'at':'2030-01-02T03:04:05Z','day':'2030-01-02','time':'03:04'," +
            "'local':'2030-01-02T03:04:05.006'}}]}",
        "{'@hold':['ann',7,1000]}", "{'@renew':['ann',7]}", "{'@hold':['bob',8,3600000]}", "{'@release':['bob',9]}");
    List<String> QUERIES = List.of("{'find':['ann']}", "{ 'find' : [ null ] }", "{'names':[]}", "{'first':[]}");

    enum Size
    {
        SMALL, LARGE
    }

    sealed interface Label
    {
    }

    record Price(BigDecimal amount, BigInteger cents) implements Label
    {
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Code(
        UUID id, byte[] bars, int[] digits, char letter, boolean isValid, short small, float ratio,
        Map<Long, String> names) implements Label
    {
    }

    record Parcel(
        String name, Size size, Label label, Set<String> tags, Map<Size, List<Double>> weights, List<Parcel> inner)
    {
        public Parcel
        {
            Objects.requireNonNull(name, "a parcel needs a name");
        }
    }

    sealed interface Notice
    {
    }

    record Due(Instant at, LocalDate day, LocalTime time, LocalDateTime local) implements Notice
    {
    }

    record Left(String name) implements Notice
    {
    }

    final class Full extends Exception
    {
        private static final long serialVersionUID = 1;

        Full(final String message)
        {
            super(message);
        }
    }

    @Command
    long count(String name, int boxes, long items) throws Full;

    @Command
    void store(String owner, Parcel parcel);

    @Command
    void remind(Duration delay, Notice notice);

    @Query
    Optional<Parcel> find(Optional<String> owner);

    @Query
    Map<String, Long> names();

    @Query
    String first();

    static Service<State> create()
    {
        return Service.of(Depot.class, State::new);
    }

    /** Each new service logs its first failures, which would flood a fuzzer's log. */
    static <T> T withoutLogging(final Callable<T> task) throws Exception
    {
        final Logger logger = Logger.getLogger(Failures.class.getName());
        logger.setFilter(record -> false);
        try
        {
            return task.call();
        }
        finally
        {
            logger.setFilter(null);
        }
    }

    final class State implements Depot, ServiceCallbacks<Notice>
    {
        private final ServiceContext context;
        private final Map<String, Parcel> parcels = new TreeMap<>();
        private final Map<String, Long> counts = new LinkedHashMap<>();
        private final Set<String> byLength =
            new TreeSet<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        private final Set<Size> sizes = EnumSet.of(Size.SMALL);
        private final Queue<Integer> boxes = new PriorityQueue<>();
        private List<String> last = List.of("none");

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public long count(final String name, final int newBoxes, final long items) throws Full
        {
            if (newBoxes > 100)
            {
                throw new Full("there is no space for " + newBoxes + " boxes");
            }
            boxes.add(newBoxes);
            byLength.add(name);
            last = List.of(name);
            return counts.merge(name, items, Math::addExact);
        }

        @Override
        public void store(final String owner, final Parcel parcel)
        {
            parcels.put(owner, parcel);
            sizes.add(Objects.requireNonNullElse(parcel.size(), Size.SMALL));
            context.emit(owner, parcel);
        }

        @Override
        public void remind(final Duration delay, final Notice notice)
        {
            context.schedule(delay.toString(), context.now().plus(delay), notice);
        }

        @Override
        public void onTimer(final Notice notice)
        {
            context.broadcast(notice);
        }

        @Override
        public void onPresenceEnded(final String name)
        {
            context.broadcast(new Left(name));
        }

        @Override
        public Optional<Parcel> find(final Optional<String> owner)
        {
            return owner.map(parcels::get);
        }

        @Override
        public Map<String, Long> names()
        {
            return counts;
        }

        @Override
        public String first()
        {
            return last.get(0);
        }
    }
}
