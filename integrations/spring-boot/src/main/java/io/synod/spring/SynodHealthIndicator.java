// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.time.Duration;
import java.util.Map;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

import io.synod.node.FutureLog;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;

/** Reports {@code DOWN} while there is no leader, after a fault of the node, and after a listener has failed. */
final class SynodHealthIndicator extends AbstractHealthIndicator
{
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(2);

    /** Null if the application has several, and none is primary. */
    private final FutureLog log;
    private final Listeners listeners;

    SynodHealthIndicator(final FutureLog log, final Listeners listeners)
    {
        super("The Synod health check failed");
        this.log = log;
        this.listeners = listeners;
    }

    @Override
    protected void doHealthCheck(final Health.Builder health)
    {
        health.up();
        final Map<String, String> failures = listeners.failures();
        if (!failures.isEmpty())
        {
            health.down().withDetail("failedListeners", failures);
        }
        if (log instanceof SynodNode node)
        {
            check(node, health);
        }
        else if (log instanceof SynodClient client)
        {
            check(client, health);
        }
    }

    private static void check(final SynodNode node, final Health.Builder health)
    {
        final int leader = node.leaderMemberId();
        health.withDetail("memberId", node.config().memberId()).withDetail("decidedSequence", node.decidedSequence());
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

    /** A status request needs no session, and works with any credentials. */
    private static void check(final SynodClient client, final Health.Builder health)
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
