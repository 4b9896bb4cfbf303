// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.synod.Codec;
import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Appends to the main log, and reads it through a named subscription that skips others' commands. */
final class MainLog implements Workload
{
    private static final String STREAM = Ledger.MAIN_LOG;
    private static final String READER = "main-reader";
    private static final String MARK = "soak:";
    private static final Grant GRANT = new Grant(STREAM, "--may append,read");

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public List<String> logs()
    {
        return List.of(STREAM);
    }

    @Override
    public void start(final Application application)
    {
        application.run(STREAM, () ->
        {
            final OrderedLog log = application.client(GRANT);
            while (true)
            {
                final String id = application.newId();
                Application.write(STREAM, id, STREAM, () -> Application.await(log.append(MARK + id, Codec.utf8())));
            }
        });
        application.consume(READER, STREAM, () ->
        {
            try (Listener listener = application.client(GRANT).listen(READER, Start.beginning(), Codec.bytes(),
                message -> idOf(message.value()).ifPresent(id -> Event.DELIVERED.report(READER, id))))
            {
                listener.completion().get();
            }
        });
    }

    private static Optional<String> idOf(final byte[] command)
    {
        final String text = new String(command, UTF_8);
        return text.startsWith(MARK) ? Optional.of(text.substring(MARK.length())) : Optional.empty();
    }

    /** Returns the sequence of the next command. */
    static long endOf(final OrderedLog log)
    {
        try (Subscription now = log.subscribe(Start.now(), (sequence, timeNs, session, buffer, offset, length) -> {}))
        {
            return now.nextSequence();
        }
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        final List<String> ids = new ArrayList<>();
        final long end = endOf(auditor);
        try (Subscription all =
            auditor.subscribe(
                Start.beginning(), Codec.bytes().handler(message -> idOf(message.value()).ifPresent(ids::add))))
        {
            Application.pollUntil(() -> all.nextSequence() >= end, () -> all.poll(1000, Duration.ofMillis(100)));
        }
        return Map.of(STREAM, ids);
    }
}
