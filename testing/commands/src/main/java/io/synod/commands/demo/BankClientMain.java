// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.commands.bank.Accounts;
import io.synod.commands.bank.ListKeys;
import io.synod.node.SynodClient;
import io.synod.serializability.Access;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.TransactionAbortedException;
import io.synod.transactions.TransactionOutcome;

/**
 * A client of the bank demo, in a process that the demo can kill. Each input line has the form {@code ID PLAN}, where
 * each step of the plan reads or appends to a list that is stored under a key. The client runs the plan and a random
 * transfer in one transaction, and prints {@code ID OUTCOME RESULTS}.
 */
final class BankClientMain
{
    static final String READY = "ready";

    private BankClientMain()
    {
    }

    /** The argument is the member list. The process exits when its input ends. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public static void main(final String[] args) throws Exception
    {
        try (SynodClient client = SynodClient.builder(args[0]).connect();
            BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)))
        {
            final PartitionedStore store = PartitionedStore.open(client.logs(), BankDemo.STORE).get();
            System.out.println(READY);
            for (String line = lines.readLine(); line != null; line = lines.readLine())
            {
                final String[] words = line.split(" ", 2);
                run(store, decode(words[1])).thenAccept(reply -> System.out.println(words[0] + " " + reply));
            }
        }
    }

    private static CompletableFuture<String> run(final PartitionedStore store, final List<Access> plan)
    {
        final Accounts accounts = BankDemo.ACCOUNTS;
        final Random random = ThreadLocalRandom.current();
        final int from = random.nextInt(accounts.count());
        final int to = random.nextInt(accounts.count());
        final int amount = 1 + random.nextInt(100);
        return store.transactAsync(tx ->
                accounts.transfer(tx, from, to, amount).thenCombine(ListKeys.run(tx, plan), (moved, done) -> done))
            .handle((results, thrown) -> thrown == null ? TransactionOutcome.COMMITTED + " " + encode(results) :
                (thrown instanceof TransactionAbortedException ?
                TransactionOutcome.ABORTED : TransactionOutcome.UNKNOWN) + " " + encode(plan));
    }

    /**
     * Encodes accesses as text, separated by semicolons. An append is {@code a,KEY,ELEMENT}. A read is {@code q,KEY}
     * before it has run, and {@code r,KEY,ELEMENTS} afterwards.
     */
    static String encode(final List<Access> accesses)
    {
        return accesses.stream().map(access ->
        {
            if (access instanceof Access.Append append)
            {
                return "a," + append.key() + "," + append.element();
            }
            final Access.Read read = (Access.Read)access;
            return read.result() == null ? "q," + read.key() :
                "r," + read.key() + read.result().stream().map(element -> "," + element).collect(Collectors.joining());
        }).collect(Collectors.joining(";"));
    }

    static List<Access> decode(final String text)
    {
        return Stream.of(text.split(";", -1)).<Access>map(access ->
        {
            final List<Long> numbers = Stream.of(access.split(",", -1)).skip(1).map(Long::valueOf).toList();
            return access.charAt(0) == 'a' ? new Access.Append(numbers.get(0), numbers.get(1)) :
                new Access.Read(numbers.get(0), access.charAt(0) == 'q' ? null : numbers.subList(1, numbers.size()));
        }).toList();
    }
}
