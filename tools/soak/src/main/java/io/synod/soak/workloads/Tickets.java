// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.synod.node.SynodClient;
import io.synod.services.EventStream;
import io.synod.services.ServiceClient;
import io.synod.soak.ledger.Guarantee;

/**
 * Calls a typed service in a named log, and listens to its events. It starts once all members and clients have
 * services.
 */
public final class Tickets implements Workload
{
    /** The name of the log, and of a file that exists once the log does. */
    public static final String LOG = "tickets";

    private static final String EVENTS = "tickets-events";
    private static final Grant GRANT = new Grant(LOG, "--may append,read --logs " + LOG);

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    private static boolean isCreated()
    {
        return Application.isAtLeast("0.3.0") && Files.exists(Path.of(LOG));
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
            if (isCreated())
            {
                write(application, open(application.client(GRANT)));
            }
        });
        final AtomicBoolean isExpected = new AtomicBoolean();
        application.run(EVENTS, () ->
        {
            if (isCreated())
            {
                if (!isExpected.getAndSet(true))
                {
                    Event.EXPECT.report(EVENTS, LOG, Guarantee.AT_LEAST_ONCE);
                }
                listen(open(application.client(GRANT)));
            }
        });
    }

    private static void write(final Application application, final ServiceClient<TicketsKind.Office> office)
        throws Exception
    {
        while (true)
        {
            final String id = application.newId();
            Application.write(LOG, id, LOG, () -> Application.await(office.run(service -> service.issue(id))));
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
        return isCreated() ? Map.of(LOG, open(auditor).blocking().ids()) : Map.of();
    }
}
