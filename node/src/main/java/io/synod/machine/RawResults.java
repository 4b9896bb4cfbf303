// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.Slot;

/**
 * Adds up hashes of the responses of each raw state machine that lacks a digest, since each slot at which a replay may
 * begin. Synod's own state machines are left out: their code changes only with a release, and services have a {@link
 * ReplayVerifier}.
 */
final class RawResults
{
    /** Not a literal, because an application may relocate Synod's classes. */
    private static final String OWN_PREFIX = ReplicatedStateMachine.class.getPackageName() + ".";
    /** The slot at which this state began, and the three latest snapshots. */
    private static final int MAX_BASES = 4;

    /** One raw state machine. */
    static final class Part
    {
        final long key;
        final ReplicatedStateMachine machine;
        private long sum;
        /** The sum at each base. */
        private final List<Long> sums = new ArrayList<>(List.of(0L));

        private Part(final long key, final ReplicatedStateMachine machine)
        {
            this.key = key;
            this.machine = machine;
        }

        /** A hash of the responses since the base with this index. */
        long responsesSince(final int base)
        {
            return sum - sums.get(base);
        }
    }

    final Part[] parts;
    /** The slots after which all responses are known. The first is where this state began. */
    final List<Long> bases = new ArrayList<>(List.of(Slot.FIRST - 1));
    private final ReplicatedStateMachine machine;

    RawResults(final ReplicatedStateMachine machine)
    {
        this.machine = machine;
        final List<Part> all = new ArrayList<>();
        machine.leafParts((leaf, key) -> all.add(new Part(key, leaf)));
        parts = all.stream().filter(part -> !part.machine.getClass().getName().startsWith(OWN_PREFIX))
            .toArray(Part[]::new);
    }

    void add(final ReplicatedStateMachine.Command command, final DirectBuffer answer, final int at, final int length)
    {
        // A client cannot tell an empty response from none.
        if (parts.length > 0 && length > 0)
        {
            final ReplicatedStateMachine leaf = machine.leafOf(command);
            for (final Part part : parts)
            {
                part.sum += part.machine == leaf ? AnswerHashes.hashOf(0, command.sequence(), answer, at, length) : 0;
            }
        }
    }

    void onSnapshot(final long slot)
    {
        if (bases.size() == MAX_BASES)
        {
            bases.remove(1);
            List.of(parts).forEach(part -> part.sums.remove(1));
        }
        addBase(slot);
    }

    void onRestored(final long slot)
    {
        bases.clear();
        List.of(parts).forEach(part -> part.sums.clear());
        addBase(slot);
    }

    private void addBase(final long slot)
    {
        bases.add(slot);
        List.of(parts).forEach(part -> part.sums.add(part.sum));
    }
}
