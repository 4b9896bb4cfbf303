// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import io.synod.node.ClusterAdmin;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.tools.cli.ClusterOptions;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeoutDiagnosis;
import io.synod.tools.cli.ToolCommand;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.MemberStatus;

/** Lists the members. */
@Command(
    name = "list",
    description = "Lists the members and their zones, as reported by the leader.",
    footer = {
        "",
        "Exit codes: 0 shown; 2 usage error; 3 there is no leader, or no member responds."
    })
final class MemberListCommand extends ToolCommand implements Callable<Integer>
{
    /** Includes the time to discover a leader that is not in {@code --members}. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Override
    public Integer call() throws InterruptedException
    {
        final PrintWriter out = out();
        try (ClusterAdmin admin = ClusterAdmin.connect(cluster.toConfig()))
        {
            final MemberStatus leader = admin.leader(ANSWER).orElse(null);
            if (leader == null)
            {
                return complain(TimeoutDiagnosis.probe(admin.config()).causeOr(
                    "there is no leader, or no member responds; run 'synod doctor' to find the cause"),
                    Exit.UNREACHABLE);
            }
            MemberAddresses.parse(leader.members).forEach(address ->
            {
                final int id = address.memberId();
                final boolean isLeader = Ballot.memberId(leader.leaderBallot) == id;
                final String role = isLeader ? "leads" : MemberSet.contains(leader.voters, id) ? "votes" : "learner";
                final boolean isHeard = leader.peers.stream().anyMatch(peer -> peer.memberId() == id && peer.isHeard());
                final String zone = leader.placement.zones().get(id);
                out.println(
                    address + "  " + role + (isHeard ? "" : ", silent") + (zone == null ? "" : ", zone " + zone));
            });
            out.println(MemberMessages.survives(leader.voters));
            return Exit.OK;
        }
    }
}
