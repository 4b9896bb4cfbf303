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

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.machines.refusal.NoMachine;

/**
 * A large table that all members of a cluster have, off the heap: a {@link MapMachine} on each of them. It has no order
 * and no history; whoever needs these takes {@code io.synod.store.Store}.
 * <pre>{@code
 * LargeMap map = LargeMap.on(log);
 * map.put(key, value).get();
 * Optional<byte[]> found = map.get(key).get();
 * }</pre>
 * Any thread may use it. Keys and values are copied. If one is too long, nothing is sent, and the future fails with an
 * {@link IllegalArgumentException}; if the map has no room, with a {@link MapFullException}. Other failures are those
 * of {@link OrderedLog#submit} and {@link OrderedLog#query}.
 */
public final class LargeMap
{
    /** Bytes of the longest key. */
    public static final int MAX_KEY_LENGTH = 4 << 10;
    /** Bytes of the longest value: what an answer has room for. */
    public static final int MAX_VALUE_LENGTH =
        ReplicatedStateMachine.Reply.MAX_LENGTH - ReplicatedStateMachine.Reply.MAX_LENGTH / 64;
    /** The greatest limit of a map: 1 TiB. */
    public static final long MAX_LIMIT = 1L << 40;

    private final OrderedLog log;

    private LargeMap(final OrderedLog log)
    {
        this.log = log;
    }

    /**
     * The map on a log.
     *
     * @param log a node or a client, which its owner closes. If the members have several machines, a
     *            {@code MachineLog}.
     * @return the map.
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
     * @return done when it is set.
     */
    public CompletableFuture<Void> put(final byte[] key, final byte[] value)
    {
        return set(Arrays.asList(key, present(value))).thenApply(found -> null);
    }

    /**
     * Sets several keys at once: all of them or none.
     *
     * @param entries keys with their values, all together as long as a command may be: 1 MiB by default.
     * @return done when they are set.
     */
    public CompletableFuture<Void> putAll(final Map<byte[], byte[]> entries)
    {
        final List<byte[]> fields = new ArrayList<>();
        entries.forEach((key, value) ->
        {
            fields.add(key);
            fields.add(present(value));
        });
        return set(fields).thenApply(found -> null);
    }

    /**
     * Sets a key that is not there yet.
     *
     * @param key   as for {@link #put}.
     * @param value as for {@link #put}.
     * @return false if the key is there; then nothing is changed.
     */
    public CompletableFuture<Boolean> putIfAbsent(final byte[] key, final byte[] value)
    {
        return swap(key, null, present(value));
    }

    /**
     * Sets a key if it has a certain value.
     *
     * @param key      as for {@link #put}.
     * @param expected the value that it must have. Together with the new one, it must fit into a command.
     * @param value    the new value, as for {@link #put}.
     * @return false if the key has another value or is not there; then nothing is changed.
     */
    public CompletableFuture<Boolean> replace(final byte[] key, final byte[] expected, final byte[] value)
    {
        return swap(key, present(expected), present(value));
    }

    /**
     * Removes a key.
     *
     * @param key as for {@link #put}.
     * @return whether it was there.
     */
    public CompletableFuture<Boolean> remove(final byte[] key)
    {
        return set(Arrays.asList(key, null)).thenApply(found -> found > 0);
    }

    /**
     * Removes a key if it has a certain value.
     *
     * @param key      as for {@link #put}.
     * @param expected the value that it must have.
     * @return false if the key has another value or is not there; then nothing is changed.
     */
    public CompletableFuture<Boolean> remove(final byte[] key, final byte[] expected)
    {
        return swap(key, present(expected), null);
    }

    /**
     * Reads a key. The answer knows everything that was changed before, by anybody.
     *
     * @param key as for {@link #put}.
     * @return its value; empty if it is not there.
     */
    public CompletableFuture<Optional<byte[]>> get(final byte[] key)
    {
        return get(key, Consistency.LINEARIZABLE);
    }

    /**
     * Reads a key.
     *
     * @param key         as for {@link #put}.
     * @param consistency how new the answer must be.
     * @return its value; empty if it is not there.
     */
    public CompletableFuture<Optional<byte[]>> get(final byte[] key, final Consistency consistency)
    {
        final String problem = MapLimits.problemOf(key, null);
        return problem != null ? refused(problem) : query(Message.ofBytes(Message.GET, key), consistency, answer ->
            readIsDone(answer) ? Optional.of(Message.readBytes(answer)) : Optional.empty());
    }

    /**
     * Counts the keys.
     *
     * @return the number of keys.
     */
    public CompletableFuture<Long> size()
    {
        return status().thenApply(MapStatus::entries);
    }

    /**
     * Asks how full the map is.
     *
     * @return its numbers.
     */
    public CompletableFuture<MapStatus> status()
    {
        return query(Message.ofNumbers(Message.STATUS), Consistency.LINEARIZABLE, answer -> readIsDone(answer) ?
            new MapStatus(answer.getLong(), answer.getLong(), answer.getLong()) : null);
    }

    /**
     * Sets how much the map may hold: 1 GiB at first. Each member takes about a hundredth of it at once, and the rest
     * as the map grows. Call it while there is little in the map: all members copy it then, a second or two for a
     * million entries, and apply no other command meanwhile.
     *
     * @param limit of {@link MapStatus#bytes}, up to {@link #MAX_LIMIT}. If the map has more, nothing is lost, and
     *              nothing can be added.
     * @return done when it is set.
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

    private static byte[] present(final byte[] value)
    {
        return Objects.requireNonNull(value, "a value must not be null: use remove");
    }

    private CompletableFuture<Long> set(final List<byte[]> fields)
    {
        for (int i = 0; i < fields.size(); i += 2)
        {
            final String problem = MapLimits.problemOf(fields.get(i), fields.get(i + 1));
            if (problem != null)
            {
                return refused(problem);
            }
        }
        return submit(Message.of(Message.SET, fields), answer -> readIsDone(answer) ? answer.getLong() : 0);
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
            return log.submit(command).thenApply(LargeMap::checked).thenApply(read);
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
            throw new IllegalStateException(advice);
        }
        if (answer.length == 0 || answer[0] < Message.DONE || answer[0] > Message.REFUSED ||
            answer[0] == Message.NOT_DONE && answer.length > 1)
        {
            throw new IllegalStateException("no map answers so: is a MapMachine launched on the members, of this " +
                "release or an earlier one?");
        }
        return ByteBuffer.wrap(answer);
    }

    /** Reads the first byte of an answer. */
    private static boolean readIsDone(final ByteBuffer answer)
    {
        return switch (answer.get())
        {
            case Message.DONE -> true;
            case Message.NOT_DONE -> false;
            case Message.FULL -> throw new MapFullException(Message.readText(answer));
            default -> throw new IllegalStateException("the members refuse: " + Message.readText(answer));
        };
    }
}
