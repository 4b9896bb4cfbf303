// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.synod.bench.run.harness.Text.format;

/** The records that Kafka's own tools produce and consume in {@code synod bench kafka}. */
enum KafkaToolLoad
{
    SMALL("100 B", 4_000_000), LARGE("1 KiB", 600_000), JSON("JSON with lz4", 2_000_000),
    /** One GiB of live keys, which is only read. */
    COMPACTED("1 KiB, compacted", 1 << 20);

    private static final int ORDERS = 20_000;

    final String title;
    private final int records;

    KafkaToolLoad(final String title, final int records)
    {
        this.title = title;
        this.records = records;
    }

    long records(final double scale)
    {
        return Math.max(1, Math.round(records * scale));
    }

    /** The options of {@code ProducerPerformance}, given the file from {@link #writeOrders}. */
    List<String> producerOptions(final Path orders)
    {
        return switch (this)
        {
            case SMALL -> List.of("--record-size", "100");
            case LARGE -> List.of("--record-size", "1024");
            case JSON -> List.of(
                "--payload-file", orders.toString(), "--command-property", "compression.type=lz4", "batch.size=131072");
            case COMPACTED -> throw new IllegalStateException("a compacted topic is filled by KafkaTools.compact");
        };
    }

    /** Writes random orders in JSON, one on each line, and always the same. */
    static Path writeOrders(final Path file) throws IOException
    {
        final Random random = new Random(1);
        return Files.write(file, Stream.generate(() -> order(random)).limit(ORDERS).toList());
    }

    private static String order(final Random random)
    {
        final String items = Stream.generate(() -> format("{'sku': 'SKU-%05d', 'quantity': %d, 'warehouse': '%s'}",
            random.nextInt(500), 1 + random.nextInt(4), random.nextBoolean() ? "north" : "south"))
            .limit(3).collect(Collectors.joining(", "));
        return format("{'order_id': %d, 'customer': 'customer-%d', 'status': '%s', 'currency': 'EUR', " +
            "'amount': %.2f, 'items': [%s], 'created_at': '2026-12-29T09:%02d:%02dZ'}",
            random.nextInt(1_000_000_000), random.nextInt(10_000),
            List.of("created", "paid", "shipped").get(random.nextInt(3)), random.nextInt(100_000) / 100.0, items,
            random.nextInt(60), random.nextInt(60)).replace('\'', '"');
    }

    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
