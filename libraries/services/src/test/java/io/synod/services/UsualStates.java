// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import com.google.common.collect.TreeMultimap;
import com.google.protobuf.ByteString;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import it.unimi.dsi.fastutil.ints.IntAVLTreeSet;
import it.unimi.dsi.fastutil.ints.IntSortedSet;
import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.MutableLong;
import org.eclipse.collections.api.factory.Lists;
import org.eclipse.collections.api.factory.SortedMaps;
import org.eclipse.collections.api.factory.primitive.LongLists;
import org.eclipse.collections.api.list.MutableList;
import org.eclipse.collections.api.list.primitive.MutableLongList;
import org.eclipse.collections.api.map.sorted.MutableSortedMap;

/** Services with fields as people declare them. */
final class UsualStates
{
    private UsualStates()
    {
    }

    static final class Libraries implements Shown
    {
        final Multimap<Integer, String> linked = LinkedHashMultimap.create();
        final ListMultimap<Integer, Integer> built = MultimapBuilder.treeKeys().arrayListValues().build();
        final Multimap<Integer, Integer> sorted =
            TreeMultimap.create(Comparator.<Integer>reverseOrder(), Comparator.<Integer>naturalOrder());
        final Multiset<Integer> counts = LinkedHashMultiset.create();
        final Table<Integer, String, Integer> table = TreeBasedTable.create();
        final Long2LongMap balances = new Long2LongLinkedOpenHashMap();
        final IntSortedSet descending = new IntAVLTreeSet(Comparator.<Integer>reverseOrder());
        final Map<Integer, LongArrayList> levels = new TreeMap<>();
        final MutableList<String> names = Lists.mutable.empty();
        final MutableLongList prices = LongLists.mutable.empty();
        final MutableSortedMap<Integer, String> byNumber = SortedMaps.mutable.empty();
        final IntArrayQueue queue = new IntArrayQueue(-1);
        final MutableLong sum = new MutableLong();
        final Map<Integer, Integer> recent = new LinkedHashMap<>(4, 1, true);
        final List<Timestamp> times = new ArrayList<>();
        List<Integer> history = ImmutableList.of();
        ImmutableMap<String, Integer> latest = ImmutableMap.of();
        Struct message = Struct.getDefaultInstance();
        ByteString bytes = ByteString.EMPTY;

        Libraries()
        {
            balances.defaultReturnValue(-1);
        }

        @Override
        public void add(final int number)
        {
            linked.put(number % 2, "n" + number);
            linked.remove(1, "n" + (number - 2));
            built.put(number % 3, number);
            sorted.put(number % 3, -number);
            counts.add(number % 2);
            table.put(number % 2, "c" + number, number);
            balances.put(100 - number, number);
            descending.add(number);
            levels.computeIfAbsent(number % 2, key -> new LongArrayList()).add(number);
            names.add("n" + number);
            prices.add(number);
            byNumber.put(-number, "n");
            queue.addInt(number);
            sum.addAndGet(number);
            recent.put(number % 3, number);
            times.add(Timestamp.newBuilder().setSeconds(number).build());
            history = ImmutableList.<Integer>builder().addAll(history).add(number).build();
            latest = ImmutableMap.of("z", number, "a", 0);
            message = message.toBuilder().putFields("f" + (9 - number), Value.newBuilder().setBoolValue(true).build())
                .build();
            bytes = bytes.concat(ByteString.copyFromUtf8("b".repeat(200)));
        }

        @Override
        public String show()
        {
            return List.of(linked.entries(), linked, built, sorted, counts, table, balances, balances.get(0L),
                descending, levels, names, prices, byNumber, queue, queue.nullValue(), sum, recent, times, history,
                latest, message.getFieldsMap().keySet(), bytes.toStringUtf8()).toString();
        }
    }

    static final class Bits implements Adapter<BitSet, long[]>
    {
        @Override
        public long[] store(final BitSet bits)
        {
            return bits.toLongArray();
        }

        @Override
        public BitSet restore(final long[] words)
        {
            return BitSet.valueOf(words);
        }
    }

    static final class ClosedRanges<C extends Comparable<C>> implements Adapter<Range<C>, List<C>>
    {
        @Override
        public List<C> store(final Range<C> range)
        {
            return List.of(range.lowerEndpoint(), range.upperEndpoint());
        }

        @Override
        public Range<C> restore(final List<C> ends)
        {
            return Range.closed(ends.get(0), ends.get(1));
        }
    }

    @Adapters({Bits.class, ClosedRanges.class})
    static final class Adapted implements Shown
    {
        final BitSet seats = new BitSet();
        final List<BitSet> shared = new ArrayList<>(List.of(seats));
        final List<Range<Integer>> ranges = new ArrayList<>();

        @Override
        public void add(final int number)
        {
            seats.set(40 * number);
            ranges.add(Range.closed(0, number));
        }

        @Override
        public String show()
        {
            return seats + " " + shared + " " + ranges;
        }
    }

    static final class Helped implements Shown
    {
        static final class Stamps
        {
            private final ServiceContext context;
            private final List<Long> seconds = new ArrayList<>();

            Stamps(final ServiceContext context)
            {
                this.context = context;
            }
        }

        /** It reaches the service through a field that the compiler adds. */
        final class Account
        {
            final Stamps stamps = new Stamps(all.context);

            void stamp()
            {
                stamps.seconds.add(stamps.context.now().getEpochSecond());
                all.seconds.add(all.context.now().getEpochSecond());
            }
        }

        final Stamps all;
        final Map<Integer, Account> accounts = new TreeMap<>();

        Helped(final ServiceContext context)
        {
            all = new Stamps(context);
        }

        @Override
        public void add(final int number)
        {
            accounts.computeIfAbsent(number % 2, key -> new Account()).stamp();
        }

        @Override
        public String show()
        {
            return all.seconds + " " + accounts.values().stream().map(account -> account.stamps.seconds).toList();
        }
    }
}
