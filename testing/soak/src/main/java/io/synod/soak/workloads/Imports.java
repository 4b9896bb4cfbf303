// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

import io.synod.Codec;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.support.Causes;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Appends pairs of commands atomically to a named log, as a producer that numbers its commands. After each opening of
 * the producer, it reuses the last few numbers for bogus commands. The log must discard those as duplicates; if it
 * keeps one, the audit finds a record that the ledger does not know.
 */
final class Imports implements Workload
{
    private static final String LOG = "imports";
    private static final Grant GRANT = new Grant(LOG, "--may append --logs " + LOG);
    /** Precedes the id in the first command of a pair. */
    private static final String FIRST = "first:";
    private static final int PAIRS_PER_EPOCH = 20;
    private static final int RESENT = 6;

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public List<String> creationCommands()
    {
        return List.of("log create " + LOG);
    }

    @Override
    public List<String> logs()
    {
        return List.of(LOG);
    }

    @Override
    public void start(final Application application)
    {
        application.run(LOG, () ->
        {
            final OrderedLog log = Application.await(application.client(GRANT).logs().logAsync(LOG));
            while (true)
            {
                try (LogProducer producer = log.openProducer(LOG).get())
                {
                    produce(application, producer);
                }
                catch (final ExecutionException | SynodException ex)
                {
                    // While two application processes run, each fences the other's producer.
                    Task.retryAfter(LOG,
                        Causes.hasReason(ex, Reason.PRODUCER_FENCED) ? new Task.Retry("it is fenced", ex) : ex);
                }
            }
        });
    }

    private static void produce(final Application application, final LogProducer producer) throws Exception
    {
        final long last = producer.lastNumber();
        for (long number = Math.max(1, last - RESENT + 1); number <= last; number++)
        {
            Application.await(producer.append(number, ("duplicate-" + number).getBytes(UTF_8)));
        }
        // The loop ends early after a timeout, which leaves lastNumber() out of date until the producer is reopened.
        for (int pair = 0; pair < PAIRS_PER_EPOCH && producer.lastNumber() == last + 2L * pair; pair++)
        {
            final String id = application.newId();
            Application.write(LOG, id, LOG, () -> Application.await(producer.appendAll(
                producer.lastNumber() + 1, List.of((FIRST + id).getBytes(UTF_8), id.getBytes(UTF_8)))));
        }
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        final OrderedLog log = Application.await(auditor.logs().logAsync(LOG));
        final List<String> commands = new ArrayList<>();
        final long end = MainLog.endOf(log);
        try (Subscription all =
            log.subscribe(Start.beginning(), Codec.utf8().handler(each -> commands.add(each.value()))))
        {
            Application.pollUntil(() -> all.nextSequence() >= end, () -> all.poll(1000, Duration.ofMillis(100)));
        }
        return Map.of(LOG, idsOf(commands.subList(0, (int)Math.min(commands.size(), end - 1))));
    }

    /** Extracts the records' ids. A duplicate, or half of a pair, yields an id that was never sent. */
    private static List<String> idsOf(final List<String> commands)
    {
        final List<String> ids = new ArrayList<>();
        int i = 0;
        while (i < commands.size())
        {
            final String command = commands.get(i++);
            if (i < commands.size() && command.equals(FIRST + commands.get(i)))
            {
                ids.add(commands.get(i++));
            }
            else
            {
                ids.add("stray-" + command);
            }
        }
        return ids;
    }
}
