// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the simulated consumers have seen. It checks the invariants of docs/internals/kafka-groups.md. */
final class GroupLedger
{
    private static final long NEVER = Long.MAX_VALUE;

    /** The times are those of {@link #tick}. */
    static final class Commit
    {
        /** Unique, so that a fetched offset names its commit. */
        final long offset;
        final int partition;
        final int generation;
        final long sent;
        long answered = NEVER;
        boolean isAcknowledged;

        Commit(final long offset, final int partition, final int generation, final long sent)
        {
            this.offset = offset;
            this.partition = partition;
            this.generation = generation;
            this.sent = sent;
        }

        boolean precedes(final Commit other)
        {
            return generation < other.generation || answered < other.sent;
        }

        @Override
        public String toString()
        {
            return "commit " + offset + " of generation " + generation;
        }
    }

    private record Fetch(int generation, long answered, List<Long> offsets)
    {
    }

    private final Map<Integer, Set<String>> membersByGeneration = new HashMap<>();
    private final Map<Integer, Set<String>> joinedByGeneration = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final List<Commit> commits = new ArrayList<>();
    private final List<Fetch> fetches = new ArrayList<>();
    /** The generation in which each consumer has last done its work without an error, once the faults were over. */
    private final Map<Integer, Integer> settled = new HashMap<>();
    private long time;
    private boolean isDone;

    /** Orders the events of a run. */
    long tick()
    {
        return ++time;
    }

    /** Members are named by their instance id if they have one. Only the leader is told the list of members. */
    void onJoined(final int generation, final String member, final Set<String> members)
    {
        final Set<String> joined = joinedByGeneration.computeIfAbsent(generation, absent -> new HashSet<>());
        joined.add(member);
        if (!members.isEmpty())
        {
            assertEquals(membersByGeneration.computeIfAbsent(generation, absent -> members), members,
                "K1: generation " + generation + " has repeated");
        }
        assertTrue(membersByGeneration.getOrDefault(generation, joined).containsAll(joined),
            "K1: generation " + generation + " has repeated with other members");
    }

    void onAssigned(final int generation, final String member, final List<Integer> partitions)
    {
        partitions.forEach(partition -> assertEquals(
            owners.computeIfAbsent(generation + "/" + partition, absent -> member), member,
            "K1: partition " + partition + " has two owners in generation " + generation));
    }

    Commit send(final int partition, final int generation)
    {
        commits.add(new Commit(commits.size(), partition, generation, tick()));
        return commits.get(commits.size() - 1);
    }

    void onAnswered(final Commit commit, final boolean isAcknowledged)
    {
        commit.answered = tick();
        commit.isAcknowledged = isAcknowledged;
        assertFalse(isAcknowledged &&
            fetches.stream().anyMatch(fetch -> fetch.generation > commit.generation && fetch.answered < commit.sent),
            () -> "K3: " + commit + " was accepted from a fenced member");
    }

    /** There is an offset for each partition, or -1. */
    void onFetched(final int generation, final long begun, final List<Long> offsets)
    {
        for (final Commit earlier : commits)
        {
            final long offset = offsets.get(earlier.partition);
            assertFalse(earlier.isAcknowledged && earlier.answered < begun &&
                (offset < 0 || commits.get((int)offset).precedes(earlier)),
                () -> "K2: " + earlier + " was acknowledged, but the offset is " + offset);
        }
        for (final Fetch earlier : fetches)
        {
            for (int partition = 0; earlier.answered < begun && partition < offsets.size(); partition++)
            {
                final long offset = offsets.get(partition);
                assertTrue(offset == earlier.offsets.get(partition) ||
                    (offset >= 0 && commits.get((int)offset).generation >= earlier.generation),
                    () -> "K4: offset " + offset + " took effect during generation " + earlier.generation);
            }
        }
        fetches.add(new Fetch(generation, tick(), offsets));
    }

    void onSettled(final int consumer, final int generation)
    {
        settled.put(consumer, generation);
        isDone |= settled.size() == GroupSeeds.CONSUMERS && Set.copyOf(settled.values()).size() == 1 &&
            commits.stream().filter(each -> each.isAcknowledged && each.generation == generation)
            .map(each -> each.partition).distinct().count() == GroupSeeds.PARTITIONS;
    }

    /** Whether all consumers work in one generation, and have committed in every partition. */
    boolean isDone()
    {
        return isDone;
    }
}
