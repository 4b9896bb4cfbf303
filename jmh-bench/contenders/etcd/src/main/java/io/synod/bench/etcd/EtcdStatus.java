// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.etcd;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out whether an etcd server is the leader, by asking it for its own id and for the leader's id. */
final class EtcdStatus
{
    private static final Duration TIMEOUT = Duration.ofMillis(200);
    private static final Pattern MEMBER = Pattern.compile("\"member_id\":\"(\\d+)\"");
    private static final Pattern LEADER = Pattern.compile("\"leader\":\"(\\d+)\"");

    private final HttpClient http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
    private final HttpRequest request;

    EtcdStatus(final String url)
    {
        request = HttpRequest.newBuilder(URI.create(url + "/v3/maintenance/status"))
            .timeout(TIMEOUT)
            .POST(HttpRequest.BodyPublishers.ofString("{}"))
            .build();
    }

    boolean isLeader()
    {
        try
        {
            final String body = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
            final Matcher member = MEMBER.matcher(body);
            final Matcher leader = LEADER.matcher(body);
            return member.find() && leader.find() && member.group(1).equals(leader.group(1));
        }
        catch (final IOException ex)
        {
            return false;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
