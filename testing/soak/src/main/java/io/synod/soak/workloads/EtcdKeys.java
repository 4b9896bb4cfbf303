// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.node.SynodClient;
import io.synod.soak.ledger.Ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Puts and watches keys through the JSON form of etcd's API, and moves to the next gateway after a failure. */
final class EtcdKeys implements Workload
{
    private static final String STREAM = "etcd";
    private static final String WATCH = "etcd-watch";
    private static final String PREFIX = "soak/";
    private static final String RANGE = "\"key\":\"" + encode(PREFIX) + "\",\"range_end\":\"" + encode("soak0") + "\"";
    private static final Pattern KEY = Pattern.compile(
        "\"key\":\"([^\"]+)\",\"create_revision\":\"\\d+\",\"mod_revision\":\"(\\d+)\",\"version\":\"(\\d+)\"");
    private static final Pattern REVISION = Pattern.compile("\"revision\":\"(\\d+)\"");

    private final AtomicInteger gateway = new AtomicInteger();
    private HttpClient http;
    /** The watch has delivered all changes up to this revision. 0 if it must read all keys first. */
    private long watchedRevision;

    private static String encode(final String text)
    {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String idOf(final MatchResult key)
    {
        return new String(Base64.getDecoder().decode(key.group(1)), UTF_8).substring(PREFIX.length());
    }

    @Override
    public void start(final Application application)
    {
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
        application.run(STREAM, () ->
        {
            while (true)
            {
                final String id = application.newId();
                Application.write(STREAM, id, Ledger.MAIN_LOG,
                    () -> call("kv/put", "\"key\":\"" + encode(PREFIX + id) + "\""));
            }
        });
        application.consume(WATCH, STREAM, this::watch);
    }

    private void watch() throws Task.Retry, InterruptedException
    {
        if (watchedRevision == 0)
        {
            final String all = call("kv/range", RANGE);
            KEY.matcher(all).results().forEach(key -> Event.LISTED.report(WATCH, idOf(key)));
            watchedRevision = Long.parseLong(REVISION.matcher(all).results().findFirst().orElseThrow().group(1));
        }
        try (Stream<String> lines = post("watch",
            "\"create_request\":{" + RANGE + ",\"start_revision\":" + (watchedRevision + 1) + "}"))
        {
            for (final Iterator<String> each = lines.iterator(); each.hasNext();)
            {
                final String line = each.next();
                if (line.contains("\"compact_revision\""))
                {
                    watchedRevision = 0;
                    return;
                }
                for (final MatchResult key : KEY.matcher(line).results().toList())
                {
                    Event.DELIVERED.report(WATCH, idOf(key));
                    watchedRevision = Long.parseLong(key.group(2));
                }
            }
        }
        catch (final UncheckedIOException ex)
        {
            throw new Task.Retry("the connection has ended", ex);
        }
    }

    private String call(final String method, final String fields) throws Task.Retry, InterruptedException
    {
        try (Stream<String> lines = post(method, fields))
        {
            return lines.collect(Collectors.joining());
        }
        catch (final UncheckedIOException ex)
        {
            throw new Task.Retry("the connection has ended", ex);
        }
    }

    private Stream<String> post(final String method, final String fields) throws Task.Retry, InterruptedException
    {
        final List<String> gateways = List.of(Application.setting("etcd").split(","));
        final int chosen = gateway.get();
        try
        {
            final HttpResponse<Stream<String>> response = http.send(
                HttpRequest.newBuilder(URI.create("http://" + gateways.get(chosen) + "/v3/" + method))
                    .timeout(Duration.ofSeconds(30)).POST(HttpRequest.BodyPublishers.ofString("{" + fields + "}"))
                    .build(), HttpResponse.BodyHandlers.ofLines());
            if (response.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE)
            {
                throw new IOException(response.body().toList().toString());
            }
            if (response.statusCode() != HttpURLConnection.HTTP_OK)
            {
                throw new IllegalStateException(response.statusCode() + " " + response.body().toList());
            }
            return response.body();
        }
        catch (final IOException ex)
        {
            gateway.compareAndSet(chosen, (chosen + 1) % gateways.size());
            throw new Task.Retry("the gateway is unavailable", ex);
        }
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        // List each id once per version of its key, so that a put that was applied twice appears as a duplicate.
        return Map.of(STREAM, KEY.matcher(call("kv/range", RANGE)).results()
            .flatMap(key -> Collections.nCopies(Integer.parseInt(key.group(3)), idOf(key)).stream()).toList());
    }
}
