// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.synod.LogPosition;
import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * A {@link LogPosition} as an {@link AtomicAppender} stores it: in three of its offsets (named {@code long} values that
 * a batch updates atomically).
 *
 * @param sequence      the position's sequence. It is stored under the name that the application gave the position.
 * @param timeNs        the position's time.
 * @param idAndChecksum the log's id, and a checksum of the other two fields. The checksum no longer matches if only the
 *                      sequence was updated.
 */
record StoredPosition(long sequence, long timeNs, long idAndChecksum)
{
    private static final long MIX = 0x9e3779b97f4a7c15L;

    static StoredPosition of(final LogPosition position)
    {
        return new StoredPosition(position.nextSequence(), position.timeNs(),
            (long)position.logId() << Integer.SIZE | checksum(position.nextSequence(), position.timeNs()));
    }

    /** Never returns 0, which is the value of an offset that was never set. */
    private static long checksum(final long sequence, final long timeNs)
    {
        return (sequence * MIX ^ timeNs) * MIX >>> Integer.SIZE | 1;
    }

    /** Returns the names of the three offsets. Two use a digest of the name, to stay within the length limit. */
    static List<String> namesOf(final String name)
    {
        final UUID digest = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.US_ASCII));
        return List.of(name, "~time/" + digest, "~seal/" + digest);
    }

    List<Long> values()
    {
        return List.of(sequence, timeNs, idAndChecksum);
    }

    /**
     * Reads the three offsets with one query each. A batch may commit between the queries, so if the checksum does not
     * match, the queries are repeated. That ends when it matches, or when the same values come twice, as they do if
     * only the sequence was updated.
     */
    static CompletableFuture<StoredPosition> read(final AppenderLink link, final String name)
    {
        return read(link, namesOf(name), null);
    }

    private static CompletableFuture<StoredPosition> read(
        final AppenderLink link, final List<String> names, final StoredPosition before)
    {
        final List<CompletableFuture<Long>> values = names.stream().map(link::offset).toList();
        return CompletableFuture.allOf(values.toArray(CompletableFuture<?>[]::new))
            .thenApply(all -> new StoredPosition(values.get(0).join(), values.get(1).join(), values.get(2).join()))
            .thenCompose(found -> found.hasValidChecksum() || found.equals(before) ?
                CompletableFuture.completedFuture(found) : read(link, names, found));
    }

    private boolean hasValidChecksum()
    {
        return (int)idAndChecksum == (int)checksum(sequence, timeNs);
    }

    LogPosition toPosition(final String name)
    {
        if (sequence < 0)
        {
            throw new SynodException(Reason.REJECTED,
                "the offset " + name + " is " + sequence + ", which is not a position: read it with offset instead");
        }
        return hasValidChecksum() ? new LogPosition((int)(idAndChecksum >> Integer.SIZE), sequence, timeNs) :
            LogPosition.ofSequence(Math.max(1, sequence));
    }
}
