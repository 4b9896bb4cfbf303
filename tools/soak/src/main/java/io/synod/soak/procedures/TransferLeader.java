// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.regex.Pattern;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Orders;

/** Moves the leaders of the main log and of a topic, with {@code member transfer} or by a temporary priority. */
final class TransferLeader implements Procedure
{
    private static final Pattern VOTER = Pattern.compile("(?m)^" + Orders.TOPIC + "/0 +(\\d+) +\\S+ +follower");

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member leader = rig.leader();
        final List<Member> followers = rig.cluster().members().stream().filter(each -> !each.equals(leader)).toList();
        rig.synodUntilDone("member transfer " + followers.get(rig.random().nextInt(followers.size())).id());
        if (rig.random().nextBoolean())
        {
            final Member successor = rig.leader();
            rig.synodUntilDone("member priority " + successor.id() + " 4");
            rig.await(() -> rig.leader().equals(successor) ? List.of("the member with the worst priority leads") :
                List.of());
            rig.synodUntilDone("member priority " + successor.id() + " 0");
        }
        transferTopic(rig);
    }

    private static void transferTopic(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        final List<String> voters = VOTER.matcher(rig.cluster().synod("topic describe " + Orders.TOPIC).output())
            .results().map(match -> match.group(1)).toList();
        final String chosen = voters.isEmpty() ?
            Integer.toString(rig.anyMember().id()) : voters.get(rig.random().nextInt(voters.size()));
        rig.synodUntilDone("member transfer " + chosen + " --log " + Orders.TOPIC);
        rig.await(() ->
        {
            final Outcome first = rig.cluster().synod("log describe " + Orders.TOPIC + "/0 --json");
            return first.output().contains("\"leader\":" + chosen + ",") ? List.of() : List.of(first.toString());
        });
        rig.synodUntilDone("log alter --prefix " + Orders.TOPIC + "/ --leader auto");
    }
}
