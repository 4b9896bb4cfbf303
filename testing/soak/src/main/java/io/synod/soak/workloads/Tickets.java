// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

import io.synod.SynodException;
import io.synod.node.SynodClient;
import io.synod.services.EventStream;
import io.synod.services.ServiceClient;
import io.synod.soak.ledger.Guarantee;

/**
 * Calls a typed service in a named log, and listens to its events. Every second call has an idempotency key, and
 * checks its caller.
 */
public final class Tickets implements Workload
{
    public static final String LOG = "tickets";

    private static final Duration KEY_RETENTION = Duration.ofDays(1);
    private static final long REPEAT_AFTER_MS = 700;
    private static final String EVENTS = "tickets-events";
    private static final Grant GRANT = new Grant(LOG, "--may append,read --logs " + LOG);

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public List<String> logs()
    {
        return List.of(LOG);
    }

    @Override
    public void start(final Application application)
    {
        application.run(LOG, () -> write(application, application.client(GRANT)));
        Event.EXPECT.report(EVENTS, LOG, Guarantee.AT_LEAST_ONCE);
        application.run(EVENTS, () -> listen(open(application.client(GRANT))));
    }

    private static void write(final Application application, final SynodClient client) throws Exception
    {
        final ServiceClient<TicketsKind.Office> office = open(client);
        while (true)
        {
            final String id = application.newId();
            Application.write(LOG, id, LOG, () -> Application.await(office.run(service -> service.issue(id))));
            final String keyedId = application.newId();
            Application.write(LOG, keyedId, LOG, () -> issueTwice(client, keyedId));
        }
    }

    /** Sends a command, and repeats it with the same idempotency key. The pause lets faults fall between the two. */
    private static void issueTwice(final SynodClient client, final String id) throws Exception
    {
        final ServiceClient<TicketsKind.Office> office = open(client).withIdempotencyKey(id, KEY_RETENTION);
        issue(office, id);
        Thread.sleep(REPEAT_AFTER_MS);
        try
        {
            issue(office, id);
        }
        catch (final ExecutionException | SynodException ex)
        {
            // Even if the repetition was refused, the ticket exists.
            throw SynodException.unsafeToRetry(
                SynodException.failureOf(ex).orElseThrow(() -> ex).reason(), "the repetition has failed", ex);
        }
    }

    private static void issue(final ServiceClient<TicketsKind.Office> office, final String id) throws Exception
    {
        final TicketsKind.Receipt receipt = Application.await(office.call(service -> service.issueChecked(id))).value();
        if (!receipt.equals(new TicketsKind.Receipt(GRANT.name(), 1)))
        {
            Event.VIOLATION.report("a ticket was issued twice, or to another caller", id + ": " + receipt);
        }
    }

    /** Does what the manual recommends after a gap: listens from now, and then queries the current state. */
    private static void listen(final ServiceClient<TicketsKind.Office> office) throws Exception
    {
        final AtomicInteger last = new AtomicInteger();
        try (EventStream events = office.listen(LOG, TicketsKind.Issued.class, event ->
        {
            final int previous = last.getAndSet(event.value().number());
            if (previous != 0 && previous + 1 != last.get())
            {
                Event.VIOLATION.report("an event is out of order", event + " after number " + previous);
            }
            Event.DELIVERED.report(EVENTS, event.value().id());
        }))
        {
            office.blocking().ids().forEach(id -> Event.LISTED.report(EVENTS, id));
            events.completion().get();
        }
    }

    private static ServiceClient<TicketsKind.Office> open(final SynodClient client) throws Exception
    {
        return ServiceClient.of(TicketsKind.Office.class, Application.await(client.logs().logAsync(LOG)));
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        return Map.of(LOG, open(auditor).blocking().ids());
    }
}
