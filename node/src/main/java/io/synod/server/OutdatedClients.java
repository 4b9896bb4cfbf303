// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.transport.client.ClientVersions;

/** Reports the clients that a node refuses because their release is too old. Only the replica thread changes it. */
public final class OutdatedClients
{
    /** A refused client tries again several times a second. */
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long ALARM_NS = TimeUnit.MINUTES.toNanos(1);
    private static final Pattern ENDPOINT = Pattern.compile("endpoint=([-\\w.:%\\[\\]]{1,100})");

    private record Refusal(String text, long atNs)
    {
    }

    private volatile Refusal last;

    /** Call this while the request is being read, because it uses the sender's credentials. */
    void onRefused(final String responseChannel, final MemberServices services, final long nowNs)
    {
        if (last != null && nowNs - last.atNs < REPORT_INTERVAL_NS)
        {
            return;
        }
        final Matcher endpoint = ENDPOINT.matcher(responseChannel);
        final String text = (services.client().isEmpty() ? "a client" : "client '" + services.client() + "'") +
            (endpoint.find() ? " at " + endpoint.group(1) : "") +
            ", which runs a release before " + ClientVersions.OLDEST_RELEASE;
        last = new Refusal(text, nowNs);
        services.onRefused("refused " + text + ": upgrade it to " + ClientVersions.OLDEST_RELEASE + " or later");
    }

    /** Describes the latest refusal, or returns null if there was none in the last minute. Any thread may call this. */
    public String recentRefusal(final long nowNs)
    {
        final Refusal refusal = last;
        return refusal == null || nowNs - refusal.atNs >= ALARM_NS ? null : refusal.text;
    }
}
