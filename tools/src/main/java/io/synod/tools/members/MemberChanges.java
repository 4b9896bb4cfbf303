// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;

import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.MemberChangeResult;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeoutDiagnosis;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;

/** Changes the membership, and prints the result of each change. */
final class MemberChanges implements AutoCloseable
{
    /** How long to wait for the leader's status. */
    private static final Duration ANSWER = Duration.ofMillis(700);

    private final ClusterAdmin admin;
    private final PrintWriter out;
    private final PrintWriter err;
    private final long limitNs;

    MemberChanges(final ClientConfig config, final PrintWriter out, final PrintWriter err, final long timeoutNs)
    {
        admin = ClusterAdmin.connect(config);
        this.out = out;
        this.err = err;
        limitNs = System.nanoTime() + timeoutNs;
    }

    /** Makes one change, and waits until it is decided. Returns an exit code. */
    int make(final MemberOrder order, final String done) throws InterruptedException
    {
        final MemberChangeResult result = admin.change(order, Duration.ofNanos(limitNs - System.nanoTime()));
        final Optional<MemberStatus> leader = admin.leader(ANSWER);
        final boolean hasLogs = leader.map(status -> status.namedLogs).filter(logs -> logs.logs() > 0).isPresent();
        if (result == MemberChangeResult.DONE)
        {
            out.println("member " + order.memberId() + " " + done +
                leader.map(status -> "; " + MemberMessages.survives(status.voters)).orElse(""));
            if (hasLogs && order.change() == MemberChange.PROMOTE)
            {
                out.println("named logs move in the background: wait until 'synod doctor' or /readyz passes " +
                    "before you stop or replace another member");
            }
            out.flush();
            return Exit.OK;
        }
        if (leader.isPresent() && leader.get().namedLogs != null && order.change() == MemberChange.REMOVE &&
            result == MemberChangeResult.BUSY)
        {
            err.println("synod member: member " + order.memberId() + " is not removed yet, because its replicas of " +
                "named logs move first: run this again. 'synod log list' shows the logs that it still has; one " +
                "that has lost its majority cannot move, and must get its members back, be continued " +
                "with 'synod log recover', or be dropped");
            err.flush();
            return Exit.FINDING;
        }
        final String problem = leader.isEmpty() && result == MemberChangeResult.NO_LEADER ?
            "there is no leader, or no member responds; run 'synod doctor' to find the cause" :
            MemberMessages.of(result, order.memberId());
        err.println(
            "synod member: " + (leader.isEmpty() ? TimeoutDiagnosis.probe(admin.config()).causeOr(problem) : problem));
        err.flush();
        return leader.isEmpty() ? Exit.UNREACHABLE : Exit.FINDING;
    }

    @Override
    public void close()
    {
        admin.close();
    }
}
