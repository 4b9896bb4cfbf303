// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;

import io.synod.protocol.Proposal;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;

/**
 * Changes the membership of a running cluster.
 *
 * @deprecated Use {@link ClusterAdmin}.
 */
@Deprecated
public final class MembersClient implements AutoCloseable
{
    private static final Duration ANSWER = Duration.ofMillis(700);

    private final ClusterAdmin admin;

    private MembersClient(final ClusterAdmin admin)
    {
        this.admin = admin;
    }

    /**
     * Opens a connection to all members.
     *
     * @param config lists some or all of the members.
     * @return a client that the caller must close.
     */
    public static MembersClient open(final ClientConfig config)
    {
        return new MembersClient(config.connectAdmin());
    }

    /** Returns the leader's status, or null if no leader is known. */
    public MemberStatus leader()
    {
        return StatusClient.uninterrupted(() -> admin.leader(ANSWER).orElse(null));
    }

    /**
     * Changes the membership, and waits until the change is decided. Transient rejections are retried.
     *
     * @param change    the kind of change.
     * @param memberId  the affected member.
     * @param timeoutNs how long to keep trying.
     * @return 0 on success; otherwise a {@link Proposal} code.
     * @throws InterruptedException if this thread is interrupted.
     */
    public long change(final MemberChange change, final int memberId, final long timeoutNs) throws InterruptedException
    {
        return change(new MemberOrder(change, memberId), timeoutNs);
    }

    /**
     * Changes the membership, like {@link #change(MemberChange, int, long)}.
     *
     * @param order     the change and the affected member.
     * @param timeoutNs how long to keep trying.
     * @return 0 on success; otherwise a {@link Proposal} code.
     * @throws InterruptedException if this thread is interrupted.
     */
    public long change(final MemberOrder order, final long timeoutNs) throws InterruptedException
    {
        return admin.change(order, Duration.ofNanos(timeoutNs)).code();
    }

    @Override
    public void close()
    {
        admin.close();
    }
}
