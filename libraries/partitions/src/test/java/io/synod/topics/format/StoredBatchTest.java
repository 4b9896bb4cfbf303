// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StoredBatchTest
{
    /** The records "a" and "b" with the timestamps 7 and 9, uncompressed. Later releases must read these bytes. */
    private static final String STORED = "0342415400000000" + "000000000000000000000041ffffffff02" + "2a504a5b" +
        "000000000001" + "00000000000000070000000000000009" + "ffffffffffffffffffffffffffff00000002" +
        "0e00000001026100" + "0e00040201026200";

    private final List<String> items = new ArrayList<>();

    private static RecordFormat record(final long timestampMs, final String value)
    {
        return new RecordFormat(null, List.of(), OptionalLong.of(timestampMs), value.getBytes(UTF_8));
    }

    private static byte[] payload(final BatchCodec codec, final List<RecordFormat> records)
    {
        final BatchBuilder builder = new BatchBuilder(records.get(0).timestampMs().isPresent());
        records.forEach(builder::add);
        return builder.build(codec);
    }

    private static UnsafeBuffer payloadOf(final int count)
    {
        return new UnsafeBuffer(payload(BatchCodec.NONE, Collections.nCopies(count, record(1, "v"))));
    }

    private static byte[] bytesOrNull(final Random random)
    {
        final byte[] bytes = new byte[random.nextInt(random.nextInt(50) == 0 ? 70_000 : 100)];
        random.nextBytes(bytes);
        Arrays.fill(bytes, 0, random.nextInt(bytes.length + 1), (byte)'a');
        return random.nextInt(5) == 0 ? null : bytes;
    }

    private static List<RecordFormat> randomRecords(final Random random)
    {
        final boolean hasTimestamps = random.nextBoolean();
        return Stream.generate(() -> new RecordFormat(bytesOrNull(random),
            Stream.generate(() -> new RecordFormat.Field("ä" + random.nextInt(2), bytesOrNull(random)))
            .limit(random.nextInt(3)).toList(),
            hasTimestamps ? OptionalLong.of(random.nextLong() >>> 1 >>> random.nextInt(63)) : OptionalLong.empty(),
            bytesOrNull(random))).limit(1 + random.nextInt(20)).toList();
    }

    private static List<ByteBuffer> comparable(final Stream<byte[]> commands)
    {
        return commands.map(ByteBuffer::wrap).toList();
    }

    @Test
    void theFormatStaysTheSame()
    {
        assertEquals(STORED,
            HexFormat.of().formatHex(payload(BatchCodec.NONE, List.of(record(7, "a"), record(9, "b")))));
    }

    @ParameterizedTest
    @EnumSource(BatchCodec.class)
    void aBatchExpandsToTheCommandsOfItsRecords(final BatchCodec codec)
    {
        for (int seed = 0; seed < 30; seed++)
        {
            final Random random = new Random(seed);
            final List<RecordFormat> records = randomRecords(random);
            final byte[] payload = payload(codec, records);
            final int skipped = random.nextInt(records.size());

            assertTrue(StoredBatch.isPayload(new UnsafeBuffer(payload), 0, payload.length));
            assertEquals(comparable(records.stream().skip(skipped).map(RecordFormat::encode)),
                comparable(StoredBatch.singleCommands(payload, records.size() - skipped).stream()), "seed " + seed);
            assertEquals(records.stream().mapToLong(record -> record.timestampMs().orElse(5)).max().orElseThrow(),
                StoredBatch.highestTimestampMs(new UnsafeBuffer(payload), 0, 5_000_000), "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(BatchCodec.class)
    void aDamagedPayloadStillYieldsOneCommandForEachRecord(final BatchCodec codec)
    {
        int rejected = 0;
        for (int seed = 0; seed < 100; seed++)
        {
            final Random random = new Random(seed);
            final byte[] payload = payload(codec, randomRecords(random));
            random.ints(1 + random.nextInt(6), 0, Math.min(payload.length, 300))
                .forEach(index -> payload[index] = (byte)random.nextInt());
            if (StoredBatch.isPayload(new UnsafeBuffer(payload), 0, payload.length))
            {
                final int count = StoredBatch.count(new UnsafeBuffer(payload), 0);
                final List<byte[]> commands = StoredBatch.singleCommands(payload, count);
                assertEquals(count, commands.size(), "seed " + seed);
                rejected += Arrays.equals(commands.get(count - 1), payload) ? 1 : 0;
            }
        }
        assertTrue(rejected > 5, "only " + rejected + " were rejected");
    }

    @ParameterizedTest
    @EnumSource(value = BatchCodec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void decompressionStopsExactlyAtTheLimit(final BatchCodec codec)
    {
        final ByteBuffer data = codec.compress(new byte[300_000], 300_000);
        assertEquals(300_000, Decompression.expand(codec, data, 300_000).remaining());
        assertThrows(Decompression.TooLongException.class, () -> Decompression.expand(codec, data, 299_999));
    }

    @Test
    void aPayloadWithAnUnknownFlagIsNoRecord()
    {
        final UnsafeBuffer payload = payloadOf(2);
        payload.putByte(4, (byte)2);
        assertFalse(StoredBatch.isPayload(payload, 0, payload.capacity()));
        assertTrue(assertThrows(IllegalArgumentException.class,
            () -> RecordFormat.decode(payload, 0, payload.capacity())).getMessage().contains("later release"));
    }

    /** Returns a decoder that has started with the empty commands 5 to 7. */
    private PartitionDecoder decoder()
    {
        items.clear();
        final PartitionDecoder decoder =
            new PartitionDecoder(item -> items.add(item.length() == 0 ? "orphan" : item.kind().name()));
        decoder.offerEmpty(5, 3, 1);
        return decoder;
    }

    private long orphansBefore(final long sequence, final long timeNs, final UnsafeBuffer command)
    {
        decoder().offer(sequence, timeNs, command, 0, command.capacity());
        return items.stream().filter("orphan"::equals).count();
    }

    @Test
    void anEmptyCommandIsAnOrphanUnlessAPayloadInItsEntryCountsIt()
    {
        assertEquals(0, orphansBefore(8, 1, new UnsafeBuffer(new byte[0])));
        assertEquals(0, orphansBefore(8, 1, payloadOf(4)));
        assertEquals(0, orphansBefore(8, 1, payloadOf(8)), "the reader has started inside the batch");
        assertEquals(2, orphansBefore(8, 1, payloadOf(2)));
        assertEquals(3, orphansBefore(8, 2, payloadOf(4)));
        assertEquals(3, orphansBefore(9, 1, payloadOf(5)));
        assertEquals(3, orphansBefore(8, 1, payloadOf(9)));
        assertEquals(3, orphansBefore(8, 1, new UnsafeBuffer(record(1, "v").encode())));
        decoder().onEnd(8);
        assertEquals(3, items.size());
        decoder().onEnd(9);
        assertEquals(0, items.size());
    }

    @Test
    void aPayloadCannotTakeTheSequenceOfAnotherCommand()
    {
        final PartitionDecoder decoder = decoder();
        decoder.offer(8, 1, payloadOf(4), 0, payloadOf(4).capacity());
        decoder.offerEmpty(9, 1, 1);
        decoder.offer(10, 1, payloadOf(2), 0, payloadOf(2).capacity());
        decoder.offerEmpty(11, 1, 1);
        decoder.offer(12, 1, payloadOf(3), 0, payloadOf(3).capacity());
        decoder.offer(14, 1, payloadOf(2), 0, payloadOf(2).capacity());
        assertEquals(List.of("BATCH", "BATCH", "orphan", "RECORD", "RECORD"), items);
    }
}
