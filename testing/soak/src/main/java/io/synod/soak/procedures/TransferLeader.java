// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.regex.Pattern;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/** Moves the leaders of the main log and of two topics, with {@code member transfer} or by a temporary priority. */
final class TransferLeader implements Procedure
{
    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member leader = rig.leader();
        final List<Member> followers = rig.cluster().members().stream().filter(each -> !each.equals(leader)).toList();
        rig.synod("member transfer " + followers.get(rig.random().nextInt(followers.size())).id());
        if (rig.random().nextBoolean())
        {
            final Member successor = rig.leader();
            rig.synod("member priority " + successor.id() + " 4");
            rig.await(() -> rig.leader().equals(successor) ? List.of("the member with the worst priority leads") :
                List.of());
            rig.synod("member priority " + successor.id() + " 0");
        }
        transferTopic(rig, SoakTopic.ORDERS.name());
        transferTopic(rig, SoakTopic.CLICKS.name());
    }

    private static void transferTopic(final Rig rig, final String topic) throws Exception
    {
        rig.awaitNoMoves();
        final Pattern voter = Pattern.compile("(?m)^" + topic + "/0 +(\\d+) +\\S+ +follower");
        final List<String> voters = voter.matcher(rig.cluster().synod("topic describe " + topic).output())
            .results().map(match -> match.group(1)).toList();
        final String chosen = voters.isEmpty() ?
            Integer.toString(rig.anyMember().id()) : voters.get(rig.random().nextInt(voters.size()));
        rig.synod("member transfer " + chosen + " --log " + topic);
        rig.await(() ->
        {
            final Outcome first = rig.cluster().synod("log describe " + topic + "/0 --json");
            return first.output().contains("\"leader\":" + chosen + ",") ? List.of() : List.of(first.toString());
        });
        rig.synod("log alter --prefix " + topic + "/ --leader auto");
    }
}
