// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.util.Optional;
import java.util.function.Consumer;

/** What a member offers a gateway or an integration in its own process. Thread-safe; no method blocks. */
public interface LocalMember
{
    /** Returns the state of this member's replica of a named log; empty if it has none that is running. */
    Optional<LocalReplica> replica(int logId);

    /** Returns the journal of this member's current replica of a named log; empty if it has none. */
    Optional<LocalJournal> journal(int logId);

    LocalCatalog catalog();

    /** Whether clients may see the main log's state. After a restart or a restore, peers must first confirm it. */
    boolean isStateConfirmed();

    /** Whether the member has replayed the main log since it started, and has reached its leader. It then stays so. */
    boolean hasCaughtUp();

    /** Returns the current values of the {@code clients.*} options. */
    RateLimits clientLimits();

    /** Returns the keys that this member last loaded from its key file; empty if it has no key file. */
    Optional<ClusterKeys> keys();

    /** Whether the option {@code open} lets this member and its gateways serve the network without credentials. */
    boolean isOpen();

    /** The time in milliseconds since 1970: this member's clock, or the majority's time if that clock is wrong. */
    long currentTimeMs();

    /** As {@link #currentTimeMs}, but by the latest clock that may be right while no majority of clocks agrees. */
    default long latestTimeMs()
    {
        return currentTimeMs();
    }

    /**
     * Passes this member's metrics to a visitor, without the metrics of the process.
     *
     * @throws IllegalStateException if the node is closed.
     */
    void visitMetrics(MetricVisitor visitor);

    /** Makes {@code /readyz} fail with this reason, until it is called with null. */
    default void holdReadiness(final String reason)
    {
    }

    /** Adds the metrics of a gateway to this member's, until the returned action is run. */
    Runnable addMetrics(Consumer<MetricVisitor> source);
}
