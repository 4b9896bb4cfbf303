// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Append;
import io.synod.ConflictException;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.linearizability.History;
import io.synod.linearizability.Linearizability;
import io.synod.linearizability.SequentialModel;
import io.synod.linearizability.Verdict;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients race for three subjects with conditional appends, while leaders are killed and frozen. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-faults")
@Tag("slow")
class ConditionsOfProcessesTest
{
    private static final int CLIENTS = 4;
    private static final int SUBJECTS = 3;
    /** A condition on every subject. */
    private static final int ANY = -1;

    private final History<Request, Long> history = new History<>();
    private final AtomicBoolean isOver = new AtomicBoolean();

    /** Appends to a subject, unless a command with the subject {@code guard} came after a sequence. */
    private record Request(int subject, int guard, long after)
    {
    }

    /** The state is the last sequence of each subject. The output is the new sequence, or the negated winner. */
    private record Model() implements SequentialModel<List<Long>, Request, Long>
    {
        @Override
        public List<Long> initialState()
        {
            return Collections.nCopies(SUBJECTS, 0L);
        }

        @Override
        public List<Long> next(final List<Long> last, final Request request)
        {
            final List<Long> next = new ArrayList<>(last);
            next.set(request.subject, Math.max(last.get(request.subject), output(last, request)));
            return next;
        }

        @Override
        public Long output(final List<Long> last, final Request request)
        {
            final long latest = request.guard == ANY ? Collections.max(last) : last.get(request.guard);
            return latest > request.after ? -latest : Collections.max(last) + 1;
        }
    }

    /** Returns the number of commands that the client has appended. */
    private long race(final OrderedLog log, final int client) throws Exception
    {
        final Random random = new Random(client);
        long seen = 0;
        long appended = 0;
        while (!isOver.get())
        {
            final int subject = random.nextInt(SUBJECTS);
            final Request request = new Request(subject, random.nextInt(5) == 0 ? ANY : subject, seen);
            final Append append = Append.to("item." + subject, Sum.bytes(1));
            final History.Call<Request, Long> call = history.call(client, request);
            final long outcome = log
                .publish(request.guard == ANY ? append.unlessAnyAfter(seen) : append.unlessSubjectAfter(seen))
                .exceptionally(failure -> -((ConflictException)failure).sequence()).get(1, TimeUnit.MINUTES);
            call.returned(outcome);
            seen = Math.max(seen, Math.abs(outcome));
            appended += outcome > 0 ? 1 : 0;
        }
        return appended;
    }

    @Test
    void theOutcomesAreLinearizableAndEachWinnerIsAppliedOnce() throws Exception
    {
        final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        long appended = 0;
        try (ProcessCluster cluster = ProcessCluster.of(() -> new Sum(0)).start())
        {
            final List<Future<Long>> clients = new ArrayList<>();
            for (int client = 0; client < CLIENTS; client++)
            {
                final int id = client;
                final OrderedLog log = cluster.newClient();
                clients.add(threads.submit(() -> race(log, id)));
            }
            for (int round = 0; round < LongForm.count(2, 60); round++)
            {
                cluster.awaitMembers();
                failLeader(cluster, round % 2 == 0);
            }
            isOver.set(true);
            for (final Future<Long> client : clients)
            {
                appended += client.get();
            }
            final byte[] sum = cluster.newClient().query(new byte[0], Consistency.LINEARIZABLE).get();
            assertEquals(appended, new UnsafeBuffer(sum).getLong(0));
        }
        finally
        {
            threads.shutdownNow();
        }

        final Verdict<Request, Long> verdict = Linearizability.check(history.operations(), new Model());
        assertTrue(verdict.isLinearizable(), verdict::description);
        assertTrue(appended > 0 && appended < history.operations().size(), "there are winners and losers");
    }

    private static void failLeader(final ProcessCluster cluster, final boolean isKill) throws Exception
    {
        final int leader = cluster.awaitLeader();
        if (isKill)
        {
            cluster.kill(leader);
            cluster.awaitLeader();
            cluster.start(leader);
        }
        else
        {
            cluster.pause(leader);
            cluster.awaitLeader();
            cluster.resume(leader);
        }
    }
}
