// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.term;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.NanoClock;

import io.synod.NamedLogs;
import io.synod.kafka.cluster.History;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.store.Store;

/** The environment of a coordinator, provided by a real gateway or by the simulator. No method blocks. */
public interface CoordinatorContext
{
    /** The executor to which all coordinator state is confined. It runs one task at a time. */
    ScheduledExecutorService executor();

    NanoClock clock();

    UUID randomId();

    NamedLogs logs();

    /** The store that all gateways share. */
    CompletableFuture<Store> store();

    /** Whether this gateway should coordinate. This can be true on several gateways at once. */
    boolean isChosen();

    /** Returns the oldest retained sequence of each log with this prefix, by log name. Omits logs without a leader. */
    CompletableFuture<Map<String, Long>> firstSequences(String prefix);

    /** Returns the histories of those partitions of a topic that have been cut, by partition. */
    default Map<Integer, History> histories(final String topic)
    {
        return Map.of();
    }

    /** How long an unused group keeps its offsets; empty for forever. */
    default Optional<Duration> offsetRetention()
    {
        return Optional.empty();
    }

    /** The time in milliseconds, on a scale that all gateways share. */
    default long timeMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(clock().nanoTime());
    }

    /** The topics in the member's copy of the catalog, whatever their names; none if that copy is not usable. */
    default List<KafkaTopic> topics()
    {
        return List.of();
    }

    /** The {@link #timeMs} until which a backup has asked commits to wait. */
    default long commitsPausedUntilMs()
    {
        return 0;
    }

    void warn(String message);
}
