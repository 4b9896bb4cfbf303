// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.Collections;
import java.util.List;
import java.util.Map;

import io.synod.Consistency;
import io.synod.node.SynodClient;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;

/** Puts keys into a store that is the state machine of a named log, and watches them. */
public final class NamedStore implements Workload
{
    public static final String LOG = "settings";

    private static final String WATCH = "settings-watch";
    private static final Grant GRANT = new Grant(LOG, "--may append,read --logs " + LOG);

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public List<String> creationCommands()
    {
        return List.of("log create " + LOG + " --machine store --snapshot-interval 64k");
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
            try (Store store = open(application.client(GRANT)))
            {
                while (true)
                {
                    final String id = application.newId();
                    Application.write(LOG, id, LOG, () -> Application.await(store.put(id, new byte[100])));
                }
            }
        });
        application.consume(WATCH, LOG, () ->
        {
            try (Store store = open(application.client(GRANT)))
            {
                final ReadResult all = Application.await(store.read(Op.list(KeyRange.all()), Consistency.LINEARIZABLE));
                all.keys().forEach(found -> Event.LISTED.report(WATCH, found.key()));
                store.watch(KeyRange.all(), all.revision() + 1,
                    changes -> changes.forEach(change -> Event.DELIVERED.report(WATCH, change.key()))).end().get();
            }
        });
    }

    private static Store open(final SynodClient client) throws Exception
    {
        return Store.on(Application.await(client.logs().logAsync(LOG)));
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        try (Store store = open(auditor))
        {
            // List each key once per version, so that a put that was applied twice appears as a duplicate.
            return Map.of(LOG, Application.await(store.list(KeyRange.all())).stream()
                .flatMap(found -> Collections.nCopies((int)found.version(), found.key()).stream()).toList());
        }
    }
}
