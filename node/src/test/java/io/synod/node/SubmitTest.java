// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Transfers in a bank of three processes, whose leader is killed again and again. Each answer is the one that a bank
 * gives to which all commands came once and in order. Some are long, above all when a leader dies. {@code
 * -Dsynod.long=true} kills fifty leaders.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-node")
@Tag("jdk25-quick")
@Tag("slow")
final class SubmitTest
{
    private static final int KILLS = Integer.getInteger("synod.events", LongForm.count(2, 50));
    private static final int IN_FLIGHT = 200;
    private static final int BETWEEN = 2_000;
    private static final int BETWEEN_LONG = 100;
    private static final int LONG_AT_END = 10;

    @TempDir
    private Path directory;

    private final Bank expected = new Bank();
    private final ArrayDeque<CompletableFuture<byte[]>> waiting = new ArrayDeque<>();
    private final ArrayDeque<Integer> lengths = new ArrayDeque<>();
    private long submitted;
    private long answered;

    @BeforeAll
    static void leaveOutInShortForm()
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
    }

    @Test
    void eachCommandHasItsAnswerHoweverManyLeadersDie() throws Exception
    {
        try (ProcessCluster cluster = ProcessCluster.startBank(directory, 3);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            for (int kill = 0; kill < KILLS; kill++)
            {
                transfer(client, BETWEEN);
                final int leader = cluster.leader();
                cluster.kill(leader);
                transfer(client, BETWEEN);
                cluster.launch(leader);
                cluster.awaitAllSeated();
            }
            while (!waiting.isEmpty())
            {
                check();
            }
            assertEquals(2L * BETWEEN * KILLS, answered);
        }
    }

    private void transfer(final SynodClient client, final int count) throws Exception
    {
        for (int i = 0; i < count; i++)
        {
            submitted++;
            final int length = i % BETWEEN_LONG == 0 || i >= count - LONG_AT_END ? lengthOf(submitted) : Long.BYTES;
            waiting.add(client.submit(length == Long.BYTES ?
                Bank.transfer(submitted) : Bank.transferWithStatement(submitted, length)));
            lengths.add(length);
            if (waiting.size() >= IN_FLIGHT)
            {
                check();
            }
        }
    }

    private static int lengthOf(final long number)
    {
        return (int)(number * 7919 % (ReplicatedStateMachine.Reply.MAX_LENGTH / Long.BYTES) + 1) * Long.BYTES;
    }

    private void check() throws Exception
    {
        final byte[] answer = waiting.remove().get(60, TimeUnit.SECONDS);
        answered++;
        final UnsafeBuffer command = new UnsafeBuffer(Bank.transfer(answered));
        final long balance = expected.apply(command.getInt(0), command.getInt(4), command.getInt(8));
        assertEquals(lengths.remove(), answer.length, () -> "length of the answer to transfer " + answered);
        final UnsafeBuffer bytes = new UnsafeBuffer(answer);
        for (int i = 0; i < answer.length; i += Long.BYTES)
        {
            assertEquals(balance, bytes.getLong(i), () -> "answer to transfer " + answered);
        }
    }
}
