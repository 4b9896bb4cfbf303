// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

import io.synod.Consistency;
import io.synod.kafka.term.Flusher;
import io.synod.kafka.term.Term;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.support.Futures;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.KafkaMembers;

/**
 * Announces each Kafka group's members to the rest of Synod, by writing a {@link KafkaMembers} value to the store of
 * each topic that the group consumes. Synod's tools display these values. While a value exists, native (non-Kafka)
 * consumers cannot join the group, and its offsets cannot be reset. The values are stored under a lease, so they expire
 * if no coordinator is left.
 */
final class Announcements
{
    /** How long a rebalance waits for a topic's store, which may be unavailable. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(2);

    private final Term term;
    private final TopicStores stores;
    private final Map<GroupKeys, Announcer> announcers = new LinkedHashMap<>();

    private record Written(KafkaMembers members, HeldLease lease)
    {
    }

    private final class Announcer
    {
        final Flusher flusher = new Flusher(this::announce);
        /** What was last written, by topic. Empty after a failed write, which leaves the stored value unknown. */
        final Map<String, Optional<Written>> written = new TreeMap<>();
        Group group;
        long version = -1;

        boolean hasLiveLease(final String topic)
        {
            return written.getOrDefault(topic, Optional.empty()).filter(each -> each.lease.isHeld()).isPresent();
        }

        boolean isCurrent()
        {
            return version == group.version() && written.keySet().stream().allMatch(this::hasLiveLease);
        }

        CompletableFuture<Void> announce()
        {
            if (isCurrent())
            {
                return CompletableFuture.completedFuture(null);
            }
            version = group.version();
            final Map<String, KafkaMembers> wanted = membersByTopic(group);
            written.keySet().forEach(topic -> wanted.putIfAbsent(topic, KafkaMembers.NONE));
            return CompletableFuture.allOf(wanted.entrySet().stream()
                .filter(each -> !hasLiveLease(each.getKey()) ||
                !written.get(each.getKey()).orElseThrow().members.equals(each.getValue()))
                .map(each -> announce(each.getKey(), each.getValue())).toArray(CompletableFuture[]::new));
        }

        CompletableFuture<?> announce(final String topic, final KafkaMembers members)
        {
            return stores.open(topic).thenCompose(found ->
            {
                if (found.isEmpty() || members.equals(KafkaMembers.NONE))
                {
                    return found.map(store -> store.write(group.keys, 0, List.of(Op.delete(group.keys.kafkaMembers()))))
                        .orElseGet(() -> CompletableFuture.completedFuture(true)).thenRun(() -> written.remove(topic));
                }
                final byte[] value = members.encode();
                return found.get().call(Store::sharedLease).thenCompose(lease -> found.get()
                    .write(group.keys, value.length, List.of(Op.put(group.keys.kafkaMembers(), value).withLease(lease)))
                    .thenAccept(isWritten ->
                    written.put(topic, Optional.of(new Written(members, lease)).filter(each -> isWritten))));
            }).exceptionally(ex ->
            {
                written.put(topic, Optional.empty());
                return null;
            });
        }
    }

    Announcements(final Term term, final TopicStores stores)
    {
        this.term = term;
        this.stores = stores;
    }

    private static Map<String, KafkaMembers> membersByTopic(final Group group)
    {
        final Map<String, List<KafkaMembers.Member>> lists = new TreeMap<>();
        final Map<String, Set<Integer>> owned = new TreeMap<>();
        for (final Member member : group.roster.all())
        {
            final Profile profile = member.profile();
            final String name = profile.instanceId() == null ? profile.clientId() : profile.instanceId();
            final Map<String, List<Integer>> assigned = ConsumerPayloads.partitionsOf(member.assignment);
            for (final String topic : profile.topics())
            {
                // List each partition under its first owner only. This bounds the size of the value, even if the
                // group's leader assigns a partition more than once.
                final Set<Integer> taken = owned.computeIfAbsent(topic, absent -> new HashSet<>());
                lists.computeIfAbsent(topic, absent -> new ArrayList<>()).add(new KafkaMembers.Member("kafka:" + name,
                    assigned.getOrDefault(topic, List.of()).stream().filter(taken::add).toList()));
            }
        }
        final Map<String, KafkaMembers> members = new TreeMap<>();
        lists.forEach((topic, list) -> members.put(topic, new KafkaMembers(list)));
        return members;
    }

    /** Announces the group's members. The future completes on success, on failure, or after {@link #MAX_DELAY}. */
    CompletableFuture<Void> update(final Group group)
    {
        final Announcer announcer = announcers.computeIfAbsent(group.keys, keys -> new Announcer());
        if (announcer.group != group)
        {
            announcer.group = group;
            announcer.version = -1;
        }
        return term.within(MAX_DELAY, announcer.flusher.flush(), null);
    }

    /** Repeats the announcements that have failed or have lost their lease. */
    void repair()
    {
        announcers.values().removeIf(each -> each.flusher.isIdle() && each.written.isEmpty());
        for (final Announcer announcer : List.copyOf(announcers.values()))
        {
            if (announcer.flusher.isIdle() && !announcer.isCurrent())
            {
                final Future<?> unused = announcer.flusher.flush();
            }
        }
    }

    Set<String> topics()
    {
        return announcers.values().stream().flatMap(each -> each.written.keySet().stream()).collect(Collectors.toSet());
    }

    /**
     * Finds a topic in which native consumers use the group. Missing one is safe, because the topic's store rejects
     * Kafka members' commits while there are native consumers.
     */
    CompletableFuture<Optional<String>> findNativeUse(final GroupKeys keys, final List<String> topics)
    {
        final Announcer announcer = announcers.get(keys);
        return Futures.all(topics.stream().filter(topic -> announcer == null || !announcer.hasLiveLease(topic))
            .map(topic -> term.within(MAX_DELAY, hasNativeConsumers(keys, topic), false)
            .thenApply(isUsed -> Optional.of(topic).filter(each -> isUsed))).toList())
            .thenApply(found -> found.stream().flatMap(Optional::stream).findFirst());
    }

    private CompletableFuture<Boolean> hasNativeConsumers(final GroupKeys keys, final String topic)
    {
        return stores.open(topic).thenCompose(found -> found.isEmpty() ? CompletableFuture.completedFuture(false) :
            found.get().call(store -> store.read(
            Op.list(KeyRange.prefix(keys.consumerPrefix())).first(1), Consistency.LINEARIZABLE))
            .thenApply(result -> !result.keys().isEmpty()));
    }
}
