// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The requests of all clients in a run. Clients are numbered in this order: those that submit commands, those that send
 * queries, and those that run a user's program. {@code text} formats a command for failure reports.
 */
record Workload(
    List<List<byte[]>> commands,
    List<List<byte[]>> queries,
    List<Supplier<? extends Program>> programs,
    Function<byte[], String> text)
{
    int size()
    {
        return Stream.of(commands, queries).flatMap(List::stream).mapToInt(List::size).sum();
    }

    int longest()
    {
        return Stream.of(commands, queries).flatMap(List::stream).flatMap(List::stream)
            .mapToInt(asked -> asked.length).max().orElse(0);
    }

    /**
     * Returns a copy in which each request that {@code isKept} rejects is null. The predicate receives the request's
     * number. Requests are numbered from 0, commands before queries.
     */
    Workload keep(final IntPredicate isKept)
    {
        final int[] next = {0};
        return new Workload(keep(commands, isKept, next), keep(queries, isKept, next), programs, text);
    }

    private static List<List<byte[]>> keep(final List<List<byte[]>> all, final IntPredicate isKept, final int[] next)
    {
        final List<List<byte[]>> kept = new ArrayList<>();
        for (final List<byte[]> ofClient : all)
        {
            final List<byte[]> mine = new ArrayList<>();
            ofClient.forEach(bytes -> mine.add(isKept.test(next[0]++) ? bytes : null));
            kept.add(mine);
        }
        return kept;
    }

    /** The number of a command or query, as {@link #keep} counts it. */
    int indexOf(final Name name)
    {
        return Stream.of(commands, queries).flatMap(List::stream).limit(name.client() - 1L).mapToInt(List::size)
            .sum() + name.number() - 1;
    }

    /** The number of the program that a client runs, from 1; 0 or less if the client runs no program. */
    int programOf(final int client)
    {
        return client - commands.size() - queries.size();
    }

    String who(final int client)
    {
        final int program = programOf(client);
        return program > 0 ? "program " + program : "client " + client;
    }
}
