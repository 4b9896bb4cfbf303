// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

import io.synod.ListenerStatus;
import io.synod.node.FutureLog;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;

/**
 * The starter's health check. It fails while there is no leader, after a fault of the node, while a listener is
 * stalled, and after a listener, a partition or a sink has stopped. It uses none of Boot's health types, which differ
 * between Boot 3 and Boot 4.
 */
record HealthCheck(Cluster cluster, Listeners listeners, Sinks sinks)
{
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(2);

    /** The result of one check. */
    static final class Report
    {
        final Map<String, Object> details = new LinkedHashMap<>();
        String status = "UP";

        Report down()
        {
            status = "DOWN";
            return this;
        }

        Report withDetail(final String name, final Object value)
        {
            details.put(name, value);
            return this;
        }
    }

    Report run()
    {
        final Report health = new Report();
        checkListeners(health);
        checkSinks(health);
        final FutureLog log = cluster.mainLogOrNull();
        if (log instanceof SynodNode node)
        {
            check(node, health);
        }
        else if (log instanceof SynodClient client)
        {
            check(client, health);
        }
        return health;
    }

    private void checkListeners(final Report health)
    {
        final Map<String, String> failed = new TreeMap<>();
        final Map<String, String> stalled = new TreeMap<>();
        final Map<String, String> retrying = new TreeMap<>();
        listeners.methods().forEach(method -> method.status().ifPresent(status ->
        {
            if (status.isStalled())
            {
                stalled.put(method.id(), status.cause().orElseThrow().getMessage());
            }
            if (ListenerMethod.hasFailed(status) || status.state() == ListenerStatus.State.RETRYING)
            {
                (ListenerMethod.hasFailed(status) ? failed : retrying).put(method.id(), method.causeOf(status));
            }
        }));
        if (!failed.isEmpty())
        {
            health.down().withDetail("failedListeners", failed);
        }
        if (!stalled.isEmpty())
        {
            health.down().withDetail("stalledListeners", stalled);
        }
        if (!retrying.isEmpty())
        {
            health.withDetail("retryingListeners", retrying);
        }
    }

    private void checkSinks(final Report health)
    {
        final Map<String, String> states = sinks.states();
        if (!states.isEmpty())
        {
            health.withDetail("sinks", states);
        }
        if (states.values().stream().anyMatch(state -> state.startsWith(Sinks.FAILED)))
        {
            health.down();
        }
    }

    private static void check(final SynodNode node, final Report health)
    {
        final int leader = node.leaderMemberId();
        health.withDetail("memberId", node.setup().memberId()).withDetail("decidedSequence", node.decidedSequence());
        if (node.fault() != null)
        {
            health.down().withDetail("problem", "the node has stopped because of a fault: " + node.fault());
        }
        else if (leader < 0)
        {
            health.down().withDetail("problem", "no leader is known");
        }
        else
        {
            health.withDetail("leaderId", leader);
        }
    }

    /** Checks a client with a status request, which needs no session and works with any credentials. */
    private static void check(final SynodClient client, final Report health)
    {
        try
        {
            client.admin().leader(LEADER_TIMEOUT).ifPresentOrElse(
                leader -> health.withDetail("decidedSequence", leader.decidedSequence),
                () -> health.down().withDetail("problem", "no leader responds"));
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            health.down().withDetail("problem", "the check was interrupted");
        }
    }
}
