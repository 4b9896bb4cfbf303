// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.serializability.Access;
import io.synod.serializability.TransactionHistory;
import io.synod.serializability.Workload;
import io.synod.support.Daemon;
import io.synod.testkit.JavaProcess;
import io.synod.transactions.TransactionOutcome;

/**
 * The demo's handle on one {@link BankClientMain} process. It sends the process transactions to run, and records their
 * outcomes. Transactions that are in flight when the process is killed keep an unknown outcome.
 */
final class BankClient extends JavaProcess
{
    private static final int IN_FLIGHT = 4;
    private static final long END_TIMEOUT_S = 60;

    final int number;
    final Path log;
    final AtomicLong committed = new AtomicLong();
    private final String members;
    private final Workload workload;
    private final TransactionHistory history;
    private volatile boolean isFinishing;
    private volatile boolean isServing;
    private Thread reader;

    BankClient(final int number, final DemoCluster cluster, final Workload workload, final TransactionHistory history)
    {
        super("client " + number, null);
        this.number = number;
        this.workload = workload;
        this.history = history;
        members = cluster.members;
        log = cluster.directory.resolve("client-" + number + ".log");
    }

    void start()
    {
        start(small(List.of(), BankClientMain.class, members)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())));
        final Process started = process();
        reader = Daemon.start("synod-demo-client-" + number, () -> drive(started));
    }

    /** Returns whether this process has committed a transaction. */
    boolean isServing()
    {
        return isServing;
    }

    private void drive(final Process started)
    {
        final Map<String, TransactionHistory.Attempt> pending = new HashMap<>();
        long lastId = 0;
        try (BufferedReader lines = started.inputReader(StandardCharsets.UTF_8);
            PrintStream orders = new PrintStream(started.getOutputStream(), true, StandardCharsets.UTF_8))
        {
            for (String line = wholeLine(lines); line != null; line = wholeLine(lines))
            {
                onReply(line.split(" ", 3), pending);
                while (pending.size() < IN_FLIGHT && !isFinishing)
                {
                    final List<Access> plan = workload.next();
                    pending.put(Long.toString(++lastId), history.begin(number, plan));
                    orders.println(lastId + " " + BankClientMain.encode(plan));
                }
                if (pending.isEmpty())
                {
                    return;
                }
            }
        }
        catch (final IOException ex)
        {
            // The process was killed.
        }
    }

    /**
     * Reads a line, or returns null if it is incomplete. A killed process may leave half a line, which would be misread
     * as a result with fewer elements.
     */
    private static String wholeLine(final BufferedReader in) throws IOException
    {
        final StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0; c = in.read())
        {
            if (c == '\n')
            {
                return line.toString().strip();
            }
            line.append((char)c);
        }
        return null;
    }

    private void onReply(final String[] words, final Map<String, TransactionHistory.Attempt> pending)
    {
        final TransactionHistory.Attempt attempt = pending.remove(words[0]);
        final TransactionOutcome outcome = attempt == null ? null : TransactionOutcome.valueOf(words[1]);
        if (outcome == TransactionOutcome.COMMITTED)
        {
            attempt.committed(BankClientMain.decode(words[2]));
            committed.incrementAndGet();
            isServing = true;
        }
        else if (outcome == TransactionOutcome.ABORTED)
        {
            attempt.aborted();
        }
    }

    void killAndWait() throws InterruptedException
    {
        if (reader != null)
        {
            kill();
            awaitEnd(END_TIMEOUT_S);
            reader.join(TimeUnit.SECONDS.toMillis(END_TIMEOUT_S));
            isServing = false;
        }
    }

    /** Lets the transactions in flight finish, and the process exit. */
    void finish() throws InterruptedException
    {
        isFinishing = true;
        reader.join(TimeUnit.SECONDS.toMillis(END_TIMEOUT_S));
        awaitEnd(END_TIMEOUT_S);
    }
}
