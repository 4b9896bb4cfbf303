// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogInfo;
import io.synod.LogProducer;
import io.synod.ProducerOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.kafka.cluster.History;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * A partition that is a list of commands, with the producers' rules of docs/internals/producers.md. The simulator's
 * logs have no producers. It rejects a record that follows its transaction's marker, if there was space for a fence.
 */
final class ModelPartition
{
    final List<byte[]> commands = new ArrayList<>();
    LogInfo info;
    History history = History.NONE;
    /** Requests wait until this time. */
    long downUntilNs;
    /** Requests to open a producer also wait until this time. */
    long slowOpensUntilNs;
    boolean hasSpaceForNames = true;

    private final Map<String, Name> names = new HashMap<>();
    /** Whether the first marker of each transaction is a commit. */
    private final Map<TransactionTag, Boolean> outcomes = new HashMap<>();
    private final Set<TransactionTag> fenced = new HashSet<>();
    private final Map<TransactionTag, Long> unmarked = new LinkedHashMap<>();

    /** What the log knows of a producer's name. */
    private static final class Name
    {
        final Map<Long, Long> sequences = new HashMap<>();
        long epoch;
        long last;
        long lastBeforeEpoch;
        /** Counts how often the name was opened. */
        int holder;
    }

    /** One opening of a name. */
    final class Holder
    {
        final long lastNumber;
        final long lastNumberBeforeEpoch;
        private final Name name;
        private final int number;

        private Holder(final Name name)
        {
            this.name = name;
            number = ++name.holder;
            lastNumber = name.last;
            lastNumberBeforeEpoch = name.lastBeforeEpoch;
        }

        long append(final long firstNumber, final List<byte[]> batch)
        {
            if (name.holder != number)
            {
                throw new SynodException(Reason.PRODUCER_FENCED, "another producer has the name");
            }
            if (firstNumber == name.last + 1)
            {
                batch.forEach(command -> name.sequences.put(++name.last, add(command)));
            }
            else if (firstNumber + batch.size() - 1 > name.last)
            {
                throw new SynodException(Reason.OUT_OF_ORDER, "the next number is " + (name.last + 1));
            }
            return name.sequences.getOrDefault(firstNumber, LogProducer.UNKNOWN_SEQUENCE);
        }
    }

    ModelPartition(final LogInfo info)
    {
        this.info = info;
    }

    Holder open(final String producer, final ProducerOptions options)
    {
        if (!hasSpaceForNames && !names.containsKey(producer))
        {
            throw new SynodException(Reason.LIMIT_REACHED, "the log has too many producers");
        }
        final Name name = names.computeIfAbsent(producer, absent -> new Name());
        final long epoch = options.epoch().orElseThrow();
        if (epoch < name.epoch)
        {
            throw new SynodException(Reason.PRODUCER_FENCED, "the name has the epoch " + name.epoch);
        }
        name.last = name.last == 0 && epoch > name.epoch ? options.startAfter() : name.last;
        name.lastBeforeEpoch = epoch > name.epoch ? name.last : name.lastBeforeEpoch;
        name.epoch = epoch;
        return new Holder(name);
    }

    /** Returns the command's sequence. */
    long add(final byte[] command)
    {
        commands.add(command);
        final DirectBuffer buffer = new UnsafeBuffer(command);
        final TransactionTag tag = TransactionTag.read(buffer, 0);
        if (isRecord(commands.size()))
        {
            assertFalse(fenced.contains(tag), () -> "T8: a record of " + tag + " follows its marker");
            unmarked.putIfAbsent(tag, (long)commands.size());
        }
        else
        {
            if (hasSpaceForNames)
            {
                fenced.add(tag);
            }
            outcomes.putIfAbsent(tag, TransactionTag.isCommit(buffer, 0));
            unmarked.remove(tag);
        }
        return commands.size();
    }

    boolean isRecord(final long sequence)
    {
        final byte[] command = commands.get((int)sequence - 1);
        return TransactionTag.isTagged(new UnsafeBuffer(command), 0, command.length);
    }

    /** Whether a record is committed; empty while its transaction has no marker here. */
    Optional<Boolean> outcomeOf(final long sequence)
    {
        return Optional.ofNullable(
            outcomes.get(TransactionTag.read(new UnsafeBuffer(commands.get((int)sequence - 1)), 0)));
    }

    long end()
    {
        return commands.size() + 1L;
    }

    /** The sequence of the first record without a marker, or else the end. */
    long stableEnd()
    {
        return unmarked.values().stream().findFirst().orElse(end());
    }

    int epoch()
    {
        return history.epochs().current();
    }

    /** Loses the last commands and the producers, and begins a leader epoch, as a recovery may. */
    void cut(final int lost)
    {
        final List<byte[]> kept = List.copyOf(commands.subList(0, Math.max(0, commands.size() - lost)));
        commands.clear();
        names.clear();
        outcomes.clear();
        fenced.clear();
        unmarked.clear();
        kept.forEach(this::add);
        history = new History(history.epochs().cutAt(kept.size(), Instant.EPOCH), false, 0);
    }
}
