// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.linearizability.History;
import io.synod.linearizability.Linearizability;
import io.synod.linearizability.SequentialModel;
import io.synod.linearizability.Verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Clients add to a sum and ask for it, while leaders are killed and frozen. Only in long form. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-faults")
@Tag("slow")
class HistoryOfProcessesTest
{
    private static final int CLIENTS = 6;
    private static final int OPERATIONS = 1_000;
    private static final int LEADERS = 4;

    private final History<Long, Long> history = new History<>();

    /** What a client asks for is a number to add; 0 is a query. */
    private record Model() implements SequentialModel<Long, Long, Long>
    {
        @Override
        public Long initialState()
        {
            return 0L;
        }

        @Override
        public Long next(final Long sum, final Long added)
        {
            return sum + added;
        }

        @Override
        public Long output(final Long sum, final Long added)
        {
            return sum + added;
        }
    }

    private int use(final OrderedLog log, final int client) throws Exception
    {
        final Random random = new Random(client);
        for (int i = 0; i < OPERATIONS; i++)
        {
            final long added = random.nextInt(3);
            final History.Call<Long, Long> call = history.call(client, added);
            final byte[] answer = (added == 0 ? log.query(new byte[0], Consistency.LINEARIZABLE) :
                log.submit(Sum.bytes(added))).get(1, TimeUnit.MINUTES);
            call.returned(new UnsafeBuffer(answer).getLong(0));
        }
        return OPERATIONS;
    }

    @Test
    void clientsSeeOneOrderWhateverHappensToLeaders() throws Exception
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "only in long form");
        final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try (ProcessCluster cluster = ProcessCluster.of(() -> new Sum(0)).start())
        {
            final List<Future<Integer>> clients = new ArrayList<>();
            for (int client = 0; client < CLIENTS; client++)
            {
                final int id = client;
                final OrderedLog log = cluster.newClient();
                clients.add(threads.submit(() -> use(log, id)));
            }
            for (int round = 0; round < LEADERS; round++)
            {
                final int leader = cluster.awaitLeader();
                if (round % 2 == 0)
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
                cluster.awaitMembers();
            }
            for (final Future<Integer> client : clients)
            {
                assertEquals(OPERATIONS, client.get());
            }
        }
        finally
        {
            threads.shutdownNow();
        }
        final Verdict<Long, Long> verdict = Linearizability.check(history.operations(), new Model());
        assertTrue(verdict.isLinearizable(), verdict::description);
    }
}
