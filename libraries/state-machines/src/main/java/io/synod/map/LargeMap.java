// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.machines.refusal.NoMachine;
import io.synod.spi.CommandTracker;

/**
 * A large, replicated, off-heap hash map, kept by a {@link MapMachine} on each member. It has no key order and no
 * history; for those, use {@code io.synod.store.Store}.
 * <pre>{@code
 * LargeMap map = LargeMap.on(log);
 * map.put(key, value).get();
 * Optional<byte[]> found = map.get(key).get();
 * }</pre>
 * This class is thread-safe, and copies keys and values.
 * <p>
 * <b>Errors.</b> If a key or value is too long, nothing is sent and the future fails with {@link
 * IllegalArgumentException}. If the map is full, the future fails with {@link MapFullException}. Otherwise futures fail
 * as for {@link OrderedLog#submit} and {@link OrderedLog#query}.
 */
public final class LargeMap
{
    /** Maximum length of a key in bytes. */
    public static final int MAX_KEY_LENGTH = 4 << 10;
    /** Maximum length of a value in bytes, slightly less than the maximum length of a state machine's result. */
    public static final int MAX_VALUE_LENGTH =
        ReplicatedStateMachine.Reply.MAX_LENGTH - ReplicatedStateMachine.Reply.MAX_LENGTH / 64;
    /** The highest size limit that {@link #resize} accepts: 1 TiB. */
    public static final long MAX_LIMIT = 1L << 40;

    private final OrderedLog log;

    private LargeMap(final OrderedLog log)
    {
        this.log = log;
    }

    /**
     * Opens the map of a cluster.
     *
     * @param log a node or a client, which the caller remains responsible for closing. If the members run several state
     *     machines, pass a {@code MachineLog}.
     */
    public static LargeMap on(final OrderedLog log)
    {
        return new LargeMap(Objects.requireNonNull(log, "log must not be null"));
    }

    /**
     * Sets a key.
     *
     * @param key   1 to {@link #MAX_KEY_LENGTH} bytes.
     * @param value up to {@link #MAX_VALUE_LENGTH} bytes.
     * @return a future that completes when the key is set.
     */
    public CompletableFuture<Void> put(final byte[] key, final byte[] value)
    {
        return set(Arrays.asList(key, nonNull(value)), found -> null);
    }

    /**
     * Sets several keys atomically.
     *
     * @param entries the keys and values, which must together fit in one command: 1 MiB by default.
     * @return a future that completes when the keys are set.
     */
    public CompletableFuture<Void> putAll(final Map<byte[], byte[]> entries)
    {
        final List<byte[]> fields = new ArrayList<>();
        entries.forEach((key, value) ->
        {
            fields.add(key);
            fields.add(nonNull(value));
        });
        return set(fields, found -> null);
    }

    /**
     * Sets a key if it does not exist.
     *
     * @param key   as for {@link #put}.
     * @param value as for {@link #put}.
     * @return false if the key exists, in which case nothing is changed.
     */
    public CompletableFuture<Boolean> putIfAbsent(final byte[] key, final byte[] value)
    {
        return swap(key, null, nonNull(value));
    }

    /**
     * Sets a key if it has the expected value.
     *
     * @param key      as for {@link #put}.
     * @param expected the required current value. It must fit in one command together with the new value.
     * @param value    the new value, as for {@link #put}.
     * @return false if the key is missing or has another value, in which case nothing is changed.
     */
    public CompletableFuture<Boolean> replace(final byte[] key, final byte[] expected, final byte[] value)
    {
        return swap(key, nonNull(expected), nonNull(value));
    }

    /**
     * Removes a key.
     *
     * @param key as for {@link #put}.
     * @return whether the key existed.
     */
    public CompletableFuture<Boolean> remove(final byte[] key)
    {
        return set(Arrays.asList(key, null), found -> found > 0);
    }

    /**
     * Removes a key if it has the expected value.
     *
     * @param key      as for {@link #put}.
     * @param expected the required current value.
     * @return false if the key is missing or has another value, in which case nothing is changed.
     */
    public CompletableFuture<Boolean> remove(final byte[] key, final byte[] expected)
    {
        return swap(key, nonNull(expected), null);
    }

    /**
     * Reads a key. The result includes every change that was acknowledged to any client before this call.
     *
     * @param key as for {@link #put}.
     * @return empty if the key does not exist.
     */
    public CompletableFuture<Optional<byte[]>> get(final byte[] key)
    {
        return get(key, Consistency.LINEARIZABLE);
    }

    /**
     * Reads a key with the given consistency.
     *
     * @param key         as for {@link #put}.
     * @param consistency how up to date the result must be.
     * @return empty if the key does not exist.
     */
    public CompletableFuture<Optional<byte[]>> get(final byte[] key, final Consistency consistency)
    {
        final String problem = MapLimits.problemOf(key, null);
        return problem != null ? refused(problem) : query(Message.ofBytes(Message.GET, key), consistency, answer ->
            readIsDone(answer) ? Optional.of(Message.readBytes(answer)) : Optional.empty());
    }

    /** Returns the number of keys. */
    public CompletableFuture<Long> size()
    {
        return status().thenApply(MapStatus::entries);
    }

    /** Returns the map's size and limit. */
    public CompletableFuture<MapStatus> status()
    {
        return query(Message.ofNumbers(Message.STATUS), Consistency.LINEARIZABLE, answer -> readIsDone(answer) ?
            new MapStatus(answer.getLong(), answer.getLong(), answer.getLong()) : null);
    }

    /**
     * Sets the map's size limit, which is initially 1 GiB. Each member allocates about 1% of the limit immediately, and
     * the rest as the map grows. Call this while the map is small: every member copies the map, which takes one or two
     * seconds per million entries and blocks all other commands.
     *
     * @param limit the limit for {@link MapStatus#bytes}, up to {@link #MAX_LIMIT}. If the map is already larger, it
     *              keeps its entries but rejects additions.
     * @return a future that completes when the limit is set.
     */
    public CompletableFuture<Void> resize(final long limit)
    {
        final String problem = MapLimits.problemOf(limit);
        return problem != null ? refused(problem) : submit(Message.ofNumbers(Message.RESIZE, limit), answer ->
        {
            readIsDone(answer);
            return null;
        });
    }

    private static byte[] nonNull(final byte[] value)
    {
        return Objects.requireNonNull(value, "a value must not be null: use remove");
    }

    private <T> CompletableFuture<T> set(final List<byte[]> fields, final LongFunction<T> ofFound)
    {
        for (int i = 0; i < fields.size(); i += 2)
        {
            final String problem = MapLimits.problemOf(fields.get(i), fields.get(i + 1));
            if (problem != null)
            {
                return refused(problem);
            }
        }
        return submit(
            Message.of(Message.SET, fields), answer -> ofFound.apply(readIsDone(answer) ? answer.getLong() : 0));
    }

    private CompletableFuture<Boolean> swap(final byte[] key, final byte[] expected, final byte[] value)
    {
        final String problem = MapLimits.problemOf(key, value);
        return problem != null ? refused(problem) :
            submit(Message.of(Message.SWAP, Arrays.asList(key, expected, value)), LargeMap::readIsDone);
    }

    private static <T> CompletableFuture<T> refused(final String problem)
    {
        return CompletableFuture.failedFuture(new IllegalArgumentException(problem));
    }

    private <T> CompletableFuture<T> submit(final byte[] command, final Function<ByteBuffer, T> read)
    {
        try
        {
            return CommandTracker.map(log.submit(command), answer -> read.apply(checked(answer)));
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(ex);
        }
    }

    private <T> CompletableFuture<T> query(
        final byte[] query, final Consistency consistency, final Function<ByteBuffer, T> read)
    {
        try
        {
            return log.query(query, consistency).thenApply(LargeMap::checked).thenApply(read);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(ex);
        }
    }

    private static ByteBuffer checked(final byte[] answer)
    {
        final String advice = NoMachine.adviceFor(answer, LargeMap.class);
        if (advice != null)
        {
            throw new SynodException(Reason.NO_STATE_MACHINE, advice);
        }
        if (answer.length == 0 || answer[0] < Message.DONE || answer[0] > Message.REFUSED ||
            answer[0] == Message.NOT_DONE && answer.length > 1)
        {
            throw SynodException.unsafeToRetry(Reason.UNDECODABLE,
                "unexpected response: check that the members host a MapMachine of this release or an earlier one",
                null);
        }
        return ByteBuffer.wrap(answer);
    }

    /** Reads the status byte of a response, and throws if it is an error. */
    private static boolean readIsDone(final ByteBuffer answer)
    {
        return switch (answer.get())
        {
            case Message.DONE -> true;
            case Message.NOT_DONE -> false;
            case Message.FULL -> throw new MapFullException(Message.readText(answer));
            default -> throw new SynodException(Reason.REJECTED,
                "the members rejected the request: " + Message.readText(answer));
        };
    }
}
