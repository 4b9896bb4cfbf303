// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.apache.kafka.common.protocol.Errors;

import io.synod.NamedLogs;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.support.Futures;

/**
 * The result for one topic or resource of a request. Each succeeds or fails independently.
 *
 * @param value   null after an error.
 * @param message null after success.
 */
record Outcome<I, V>(I item, V value, short errorCode, String message)
{
    /**
     * The timeout for a request that specifies none. It also applies if a client asks not to wait for the result: the
     * gateway waits anyway, because a topic cannot be used until all its logs exist.
     */
    static final int DEFAULT_TIMEOUT_MS = 25_000;

    private static final int MAX_ITEMS = NamedLogs.MAX_LOGS;
    /** Longer error messages are truncated. They can quote client input, and Kafka limits strings to under 32 KiB. */
    private static final int MAX_MESSAGE_LENGTH = 1000;

    /**
     * Runs an action for each item. As in Kafka, if several items have the same key, the action runs for none of them,
     * and they get a single outcome with an error.
     */
    static <I, V> CompletableFuture<List<Outcome<I, V>>> ofEach(
        final Collection<I> items,
        final Function<I, ?> key,
        final int timeoutMs,
        final Function<I, CompletableFuture<V>> action)
    {
        if (items.size() > MAX_ITEMS)
        {
            throw Errors.INVALID_REQUEST.exception("a request can name at most " + MAX_ITEMS + " topics");
        }
        final Map<?, List<I>> byKey =
            items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
        return Futures.all(byKey.values().stream().map(same -> Futures.attempt(() -> action.apply(onlyOne(same)))
            .copy().orTimeout(timeoutMs > 0 ? timeoutMs : DEFAULT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
            .handle((value, failure) -> of(same.get(0), value, failure))).toList());
    }

    private static <I> I onlyOne(final List<I> same)
    {
        if (same.size() > 1)
        {
            throw Errors.INVALID_REQUEST.exception("the request has this name more than once");
        }
        return same.get(0);
    }

    private static <I, V> Outcome<I, V> of(final I item, final V value, final Throwable failure)
    {
        final Errors error = KafkaErrors.of(failure);
        // Report leader errors as timeouts: any gateway serves admin requests, so there is no leader to look for.
        final boolean isTransient = error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.LEADER_NOT_AVAILABLE;
        final String message = KafkaErrors.messageOf(failure);
        return new Outcome<>(item, value, (isTransient ? Errors.REQUEST_TIMED_OUT : error).code(),
            message == null ? null : message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)));
    }
}
