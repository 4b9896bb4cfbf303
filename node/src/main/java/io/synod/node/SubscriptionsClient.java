// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.List;


/**
 * Lists and removes named subscriptions.
 *
 * @deprecated Use {@link ClusterAdmin}.
 */
@Deprecated
public final class SubscriptionsClient implements AutoCloseable
{
    /**
     * The saved position of a named subscription.
     *
     * @param name         the subscription's name.
     * @param nextSequence the next command that it will receive.
     * @param behind       its lag, in commands.
     * @param savedAgoNs   the time since its position was last saved.
     */
    public record Position(String name, long nextSequence, long behind, long savedAgoNs)
    {
    }

    private final ClusterAdmin admin;

    private SubscriptionsClient(final ClusterAdmin admin)
    {
        this.admin = admin;
    }

    /**
     * Opens a connection to all members.
     *
     * @param config lists the members.
     * @return a client that the caller must close.
     */
    public static SubscriptionsClient open(final ClientConfig config)
    {
        return new SubscriptionsClient(config.connectAdmin());
    }

    /**
     * Requests all positions from the leader.
     *
     * @param timeoutNs how long to wait.
     * @return the positions, ordered by name; null if no leader responded in time.
     */
    public List<Position> list(final long timeoutNs)
    {
        return StatusClient.uninterrupted(() -> admin.subscriptions(Duration.ofNanos(timeoutNs))
            .map(all -> all.stream().map(position -> new Position(position.name(), position.nextSequence(),
                position.behind(), position.savedAgo().toNanos())).toList())
            .orElse(null));
    }

    /**
     * Removes a named subscription, so that the log is no longer retained for it. If a subscription with this name is
     * still open, it recreates the name when it next saves its position.
     *
     * @param name      the subscription's name.
     * @param timeoutNs how long to wait.
     * @return false if no leader responded in time.
     */
    public boolean remove(final String name, final long timeoutNs)
    {
        return StatusClient.uninterrupted(() -> admin.removeSubscription(name, Duration.ofNanos(timeoutNs)));
    }

    @Override
    public void close()
    {
        admin.close();
    }
}
