// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

import org.agrona.concurrent.NanoClock;

import io.synod.NamedLogs;
import io.synod.store.Store;

/** What a coordinator needs from its process, which is a gateway or a simulated one. No method blocks. */
interface CoordinatorContext
{
    /** Runs one task at a time. All state of the coordinator belongs to it. */
    ScheduledExecutorService executor();

    NanoClock clock();

    UUID randomId();

    NamedLogs logs();

    /** The store that all gateways share. */
    CompletableFuture<Store> store();

    /** Whether this gateway should coordinate. Several may think so at once. */
    boolean isChosen();

    /** The oldest retained sequence of each log that has this prefix and a leader, by the log's name. */
    CompletableFuture<Map<String, Long>> firstSequences(String prefix);

    void warn(String message);
}
