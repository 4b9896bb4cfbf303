// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.transactional;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.messaging.codec.MalformedException;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction.Offset;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.StoredTransaction.Producer;
import io.synod.topics.transactional.StoredTransaction.State;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
class TransactionFormatsTest
{
    private static final int RUNS = 2000;

    private final Random random = new Random(1);

    @Test
    void tagsAndMarkersHaveTheirDocumentedBytes()
    {
        final TransactionTag tag = new TransactionTag(1, (short)2, 3);
        final String fields = "0100000000000000" + "0200" + "0300000000000000";

        assertEquals("0354584e" + fields + "07", HexFormat.of().formatHex(tag.wrap(new byte[]{7})));
        assertEquals("03454e44" + fields + "01" + "04000000", HexFormat.of().formatHex(tag.marker(true, 4)));
        assertEquals(0, tag.wrap(new byte[0]).length, "a placeholder has no tag");
    }

    @Test
    void tagsAndMarkersAreReadBackAtAnyOffset()
    {
        for (int run = 0; run < RUNS; run++)
        {
            final TransactionTag tag = tag();
            final int offset = random.nextInt(9);
            final byte[] record = tag.wrap(bytes(1 + random.nextInt(10)));
            final DirectBuffer tagged = at(offset, record);
            assertEquals(TransactionTag.LENGTH, TransactionTag.lengthIn(tagged, offset, record.length));
            assertFalse(TransactionTag.isMarker(tagged, offset, record.length));
            assertEquals(tag, TransactionTag.read(tagged, offset));

            final boolean isCommit = random.nextBoolean();
            final int partitions = random.nextInt();
            final byte[] marker = tag.marker(isCommit, partitions);
            final DirectBuffer marked = at(offset, marker);
            assertTrue(TransactionTag.isMarker(marked, offset, marker.length));
            assertFalse(TransactionTag.isTagged(marked, offset, marker.length));
            assertEquals(List.of(tag, isCommit, partitions), List.of(TransactionTag.read(marked, offset),
                TransactionTag.isCommit(marked, offset), TransactionTag.partitionsOf(marked, offset)));
        }
    }

    @Test
    void otherCommandsAreNeitherTaggedNorMarkers()
    {
        final byte[] marker = tag().marker(true, 1);
        final byte[] tagged = tag().wrap(new byte[1]);
        final List<byte[]> others = new ArrayList<>();
        IntStream.range(0, 2 * marker.length).filter(length -> length != marker.length)
            .forEach(length -> others.add(Arrays.copyOf(marker, length)));
        IntStream.range(0, tagged.length).forEach(length -> others.add(Arrays.copyOf(tagged, length)));
        for (int outcome = 2; outcome < 256; outcome++)
        {
            final byte[] unknown = marker.clone();
            unknown[TransactionTag.LENGTH] = (byte)outcome;
            others.add(unknown);
        }
        IntStream.range(0, RUNS).forEach(run -> others.add(bytes(random.nextInt(40))));

        others.forEach(other -> assertFalse(TransactionTag.isTagged(at(1, other), 1, other.length) ||
            TransactionTag.isMarker(at(1, other), 1, other.length),
            () -> HexFormat.of().formatHex(other)));
    }

    @Test
    void aStoredTransactionIsReadBackAndLaterFieldsAreIgnored()
    {
        for (int run = 0; run < RUNS; run++)
        {
            final StoredTransaction transaction = transaction();
            final byte[] bytes = transaction.encode();

            assertEquals(transaction, StoredTransaction.decode(Arrays.copyOf(bytes, bytes.length + random.nextInt(3))));
            assertThrows(MalformedException.class,
                () -> StoredTransaction.decode(Arrays.copyOf(bytes, random.nextInt(bytes.length))));
        }
    }

    @Test
    void ranksFollowAllOtherFields()
    {
        for (int run = 0; run < RUNS; run++)
        {
            final StoredTransaction plain = transaction();
            final StoredTransaction ranked = plain.with(
                plain.partitions(), plain.offsets().stream().map(each -> each.withRank(random.nextInt(3))).toList());

            assertEquals(ranked, StoredTransaction.decode(ranked.encode()));
            assertEquals(plain, StoredTransaction.decode(Arrays.copyOf(ranked.encode(), plain.encode().length)));
        }
    }

    @Test
    void aTransactionChangesOnlyInLegalWays()
    {
        final Producer producer = new Producer(7, (short)1, -1, (short)-1, 1000);
        final Producer older = new Producer(7, (short)0, -1, (short)-1, 1000);
        final Producer newer = new Producer(7, (short)2, -1, (short)-1, 1000);
        final StoredTransaction empty = new StoredTransaction(
            "id", producer, State.EMPTY, new TransactionTag(7, (short)1, 0), 0, List.of(), List.of());
        final StoredTransaction ongoing = empty.begin(1).with(
            List.of(new Part("t", 0, 1, 0, 1)), List.of(new Offset(new Offset.Key("g", "t", 0), 1, 0, 0, "")));
        final StoredTransaction decided = ongoing.with(State.COMMITTING);

        assertTrue(ongoing.mayFollow(empty) && decided.mayFollow(ongoing));
        assertTrue(decided.close(State.COMMITTED, 2).mayFollow(decided));
        assertFalse(empty.with(older).mayFollow(empty), "the epoch falls");
        assertFalse(ongoing.with(newer).mayFollow(ongoing), "a fenced producer's transaction continues");
        assertFalse(ongoing.with(List.of(new Part("t", 1, 2, 0, 1)), List.of()).mayFollow(ongoing), "a part is lost");
        assertFalse(ongoing.close(State.COMMITTED, 2).mayFollow(ongoing), "there is no decision");
        assertFalse(decided.with(State.ABORTING).mayFollow(decided), "the decision changes");
        assertFalse(decided.with(decided.partitions(), List.of()).mayFollow(decided), "decided offsets change");
    }

    @Test
    void aDamagedTransactionIsRejectedOrIsAnotherValidOne()
    {
        int rejected = 0;
        for (int run = 0; run < RUNS; run++)
        {
            final byte[] bytes = transaction().encode();
            bytes[random.nextInt(bytes.length)] = (byte)random.nextInt();
            try
            {
                final StoredTransaction other = StoredTransaction.decode(bytes);
                assertEquals(other, StoredTransaction.decode(other.encode()));
            }
            catch (final MalformedException ex)
            {
                rejected++;
            }
        }
        assertTrue(rejected > RUNS / 20, "only " + rejected + " were rejected");
    }

    @Test
    void aLaterFormatIsRejected()
    {
        final byte[] bytes = transaction().encode();
        bytes[0]++;

        assertTrue(
            assertThrows(MalformedException.class, () -> StoredTransaction.decode(bytes)).getMessage()
                .contains("upgrade"));
    }

    private StoredTransaction transaction()
    {
        final Producer producer = new Producer(
            random.nextLong(), (short)random.nextInt(), random.nextLong(), (short)random.nextInt(), random.nextInt());
        final List<Part> parts = Stream.generate(() ->
            new Part(text(), random.nextInt(), random.nextInt(), random.nextInt(), random.nextLong()))
            .limit(random.nextInt(4)).toList();
        final List<Offset> offsets = Stream.generate(() -> new Offset(new Offset.Key(text(), text(), random.nextInt()),
            random.nextLong(), random.nextInt(), random.nextInt(), text())).limit(random.nextInt(4)).toList();
        return new StoredTransaction(text(), producer, State.values()[random.nextInt(State.values().length)], tag(),
            random.nextLong(), parts, offsets);
    }

    private TransactionTag tag()
    {
        return new TransactionTag(random.nextLong(), (short)random.nextInt(), random.nextLong());
    }

    private String text()
    {
        return random.ints(random.nextInt(6), 0, 0x1000).mapToObj(Character::toString).collect(Collectors.joining());
    }

    private byte[] bytes(final int length)
    {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** The buffer ends with the command, so that reading beyond it fails. */
    private static DirectBuffer at(final int offset, final byte[] command)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[offset + command.length]);
        buffer.putBytes(offset, command);
        return buffer;
    }
}
