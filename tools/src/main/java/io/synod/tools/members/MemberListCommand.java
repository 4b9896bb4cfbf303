// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.time.Duration;

import picocli.CommandLine.Command;

import io.synod.node.ClusterAdmin;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeoutDiagnosis;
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
final class MemberListCommand extends ClientCommand
{
    /** How long to wait for the leader, including the time to discover one that is not in {@code --members}. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public Integer call() throws InterruptedException
    {
        try (ClusterAdmin admin = config().connectAdmin())
        {
            final MemberStatus leader = admin.leader(STATUS_TIMEOUT).orElse(null);
            if (leader == null)
            {
                return printError(
                    TimeoutDiagnosis.probe(admin.config()).causeOr(MemberMessages.NO_LEADER), Exit.UNREACHABLE);
            }
            MemberAddresses.parse(leader.members).forEach(address ->
            {
                final int id = address.memberId();
                final boolean isLeader = Ballot.memberId(leader.leaderBallot) == id;
                final String role = isLeader ? "leads" : MemberSet.contains(leader.voters, id) ? "votes" : "learner";
                final boolean isHeard = leader.peers.stream().anyMatch(peer -> peer.memberId() == id && peer.isHeard());
                final String zone = leader.placement.zones().get(id);
                out().println(
                    address + "  " + role + (isHeard ? "" : ", silent") + (zone == null ? "" : ", zone " + zone));
            });
            out().println(MemberMessages.survives(leader.voters));
            return Exit.OK;
        }
    }
}
