// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;

/** The records of a whole log, as a reader of an untruncated journal gets them. It shares no code with the engine. */
final class History
{
    @SuppressWarnings("ArrayRecordComponent")
    record Command(long timeNs, byte[] bytes)
    {
    }

    /** {@code key} is null unless the command is a record with a key. */
    @SuppressWarnings("ArrayRecordComponent")
    record Stored(long sequence, long timeNs, byte[] bytes, String key, boolean isTombstone, Transaction transaction)
    {
        boolean isOpenBefore(final long endSequence)
        {
            return transaction != null && transaction.marker >= endSequence;
        }

        boolean isCommitted()
        {
            return transaction == null || transaction.isCommitted;
        }
    }

    static final class Transaction
    {
        private long first;
        private long marker = Long.MAX_VALUE;
        private boolean isCommitted;
    }

    final List<Command> commands = new ArrayList<>();
    final NavigableMap<Long, Stored> records = new TreeMap<>();
    final Map<TransactionTag, Transaction> open = new LinkedHashMap<>();

    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<String, NavigableMap<Long, Stored>> byKey = new HashMap<>();
    private final Set<Long> endedRuns = new HashSet<>();
    /** When any replica has first cleaned through a sequence. */
    private final NavigableMap<Long, Long> cleanings = new TreeMap<>();

    long endSequence()
    {
        return commands.size() + 1L;
    }

    Command command(final long sequence)
    {
        return commands.get((int)sequence - 1);
    }

    void add(final long timeNs, final byte[] command)
    {
        final long sequence = endSequence();
        commands.add(new Command(timeNs, command));
        final DirectBuffer whole = new UnsafeBuffer(command);
        if (TransactionTag.isMarker(whole, 0, command.length))
        {
            final Transaction ended = open.remove(TransactionTag.read(whole, 0));
            if (ended != null)
            {
                ended.marker = sequence;
                ended.isCommitted = TransactionTag.isCommit(whole, 0);
            }
        }
        else if (!LargeRecord.isFragment(whole, 0, command.length))
        {
            final int tag = TransactionTag.lengthIn(whole, 0, command.length);
            final Transaction transaction =
                tag == 0 ? null : open.computeIfAbsent(TransactionTag.read(whole, 0), key -> begin(sequence));
            final List<byte[]> singles = singles(sequence, timeNs, Arrays.copyOfRange(command, tag, command.length));
            for (int index = 0; index < singles.size(); index++)
            {
                store(sequence - singles.size() + 1 + index, timeNs, singles.get(index), transaction);
            }
        }
    }

    private Transaction begin(final long sequence)
    {
        final Transaction transaction = new Transaction();
        transaction.first = sequence;
        transactions.add(transaction);
        return transaction;
    }

    private List<byte[]> singles(final long sequence, final long timeNs, final byte[] bytes)
    {
        final DirectBuffer buffer = new UnsafeBuffer(bytes);
        final int count = StoredBatch.isPayload(buffer, 0, bytes.length) ? StoredBatch.count(buffer, 0) : 0;
        if (count > 0 && LongStream.range(sequence - count + 1, sequence)
            .allMatch(at -> at > 0 && command(at).bytes.length == 0 && command(at).timeNs == timeNs))
        {
            return StoredBatch.singleCommands(bytes, count);
        }
        final LargeRecord stub = LargeRecord.ofStub(sequence, buffer, 0, bytes.length);
        return List.of(stub == null ? bytes : assemble(stub, sequence, timeNs).orElse(bytes));
    }

    private Optional<byte[]> assemble(final LargeRecord stub, final long sequence, final long timeNs)
    {
        final ByteArrayOutputStream run = new ByteArrayOutputStream();
        for (long at = stub.firstSequence(); at < sequence; at++)
        {
            final byte[] bytes = command(at).bytes;
            if (LargeRecord.isFragment(new UnsafeBuffer(bytes), 0, bytes.length) &&
                LargeRecord.startOf(at, new UnsafeBuffer(bytes), 0, bytes.length) == stub.firstSequence())
            {
                run.write(bytes, LargeRecord.HEADER_LENGTH, bytes.length - LargeRecord.HEADER_LENGTH);
            }
        }
        final int limit = stub.position() + stub.length();
        final boolean isValid = limit <= run.size() && !endedRuns.contains(stub.firstSequence()) &&
            timeNs < command(stub.firstSequence()).timeNs + FragmentRuns.TIMEOUT_NS;
        if (limit >= run.size())
        {
            endedRuns.add(stub.firstSequence());
        }
        return isValid ? Optional.of(Arrays.copyOfRange(run.toByteArray(), stub.position(), limit)) : Optional.empty();
    }

    private void store(final long sequence, final long timeNs, final byte[] bytes, final Transaction transaction)
    {
        final Optional<RecordFormat> record = decode(bytes).filter(parts -> parts.key() != null);
        final Stored stored = new Stored(sequence, timeNs, bytes,
            record.map(parts -> new String(parts.key(), StandardCharsets.ISO_8859_1)).orElse(null),
            record.filter(parts -> parts.value() == null).isPresent(), transaction);
        records.put(sequence, stored);
        if (stored.key != null)
        {
            byKey.computeIfAbsent(stored.key, key -> new TreeMap<>()).put(sequence, stored);
        }
    }

    static Optional<RecordFormat> decode(final byte[] bytes)
    {
        try
        {
            return Optional.of(RecordFormat.decode(new UnsafeBuffer(bytes), 0, bytes.length));
        }
        catch (final IllegalArgumentException ex)
        {
            return Optional.empty();
        }
    }

    /** The next committed record with the same key. */
    Optional<Stored> successorOf(final Stored record)
    {
        return record.key == null ? Optional.empty() :
            byKey.get(record.key).tailMap(record.sequence, false).values().stream().filter(Stored::isCommitted)
                .findFirst();
    }

    /** The first sequence of the oldest transaction that has no marker before this sequence, or else that sequence. */
    long stableBefore(final long endSequence)
    {
        return transactions.stream().filter(each -> each.marker >= endSequence).mapToLong(each -> each.first)
            .reduce(endSequence, Math::min);
    }

    void onCleaned(final long throughSequence, final long nowNs)
    {
        if (cleanings.ceilingKey(throughSequence) == null)
        {
            cleanings.put(throughSequence, nowNs);
        }
    }

    long firstCleanedNs(final long sequence)
    {
        return cleanings.ceilingKey(sequence) == null ? CleanerSettings.NEVER :
            cleanings.ceilingEntry(sequence).getValue();
    }

    /** The sequence of each key's latest record in a range, unless that is a tombstone. */
    Map<String, Long> latest(final long fromSequence, final long endSequence)
    {
        final Map<String, Long> latest = new TreeMap<>();
        records.subMap(fromSequence, endSequence).values().stream()
            .filter(each -> each.key != null && each.isCommitted())
            .forEach(each -> latest.compute(each.key, (key, old) -> each.isTombstone ? null : each.sequence));
        return latest;
    }
}
