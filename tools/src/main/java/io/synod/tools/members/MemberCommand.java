// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.tools.cli.CommandGroup;
import io.synod.tools.cli.LogNameOption;
import io.synod.transport.client.MemberChange;

/** Shows and changes the members of a cluster. */
@Command(
    name = "member",
    subcommands = MemberListCommand.class,
    description = {
        "Shows and changes the membership of a running cluster.",
        "Clients keep working during a change, and discover new members automatically."
    })
public final class MemberCommand extends CommandGroup
{
    @Command(
        name = "add",
        description = {
            "Adds a member that was started with --join and an empty --dir.",
            "The member copies the log first, and becomes a voter when it has caught up."
        })
    int add(
        @Mixin final MemberTarget target,
        @Option(
            names = "--learner",
            description = "Keeps the member a learner, which stores the log and serves subscribers but does not vote.")
        final boolean isLearner) throws InterruptedException
    {
        return isLearner ? target.change(MemberChange.ADMIT_LEARNER, "is copying the log") : target.admit();
    }

    @Command(
        name = "replace",
        description = {
            "Replaces a member with a new one that was started with the same id, --join and an empty --dir.",
            "Use this when a machine or disk is lost. The cluster has one voter fewer until the new member has " +
                "caught up."
        })
    int replace(@Mixin final MemberTarget target) throws InterruptedException
    {
        return target.admit();
    }

    @Command(
        name = "promote",
        description = "Promotes a learner to a voter, as soon as it has caught up.")
    int promote(@Mixin final MemberTarget target) throws InterruptedException
    {
        return target.change(MemberChange.PROMOTE, "votes");
    }

    @Command(
        name = "demote",
        description = "Demotes a voter to a learner. It keeps the log, but no longer counts towards a quorum.")
    int demote(@Mixin final MemberTarget target) throws InterruptedException
    {
        return target.change(MemberChange.DEMOTE, "is a learner");
    }

    @Command(
        name = "remove",
        description = "Removes a member from the cluster. Its process exits, and its data directory cannot be used " +
            "again.")
    int remove(
        @Mixin final MemberTarget target,
        @Option(
            names = "--allow-loss",
            description = "Removes the member although it alone retains the oldest commands of the main log.")
        final boolean allowsLoss) throws InterruptedException
    {
        return allowsLoss ? target.remove() : target.removeUnlessSoleCopy();
    }

    @Command(
        name = "transfer",
        description = "Transfers the leadership of the main log, a named log or a topic to a member.")
    int transfer(
        @Mixin final MemberTarget target,
        @Option(
            names = "--log",
            paramLabel = "NAME",
            converter = LogNameOption.class,
            description = "A named log, or a topic for all its logs in which the member votes. The member remains " +
                "their preferred leader until 'synod log alter NAME --leader auto'.")
        final String name) throws InterruptedException
    {
        return name == null ? target.change(MemberChange.TRANSFER, "leads") : target.lead(name);
    }

    @Command(
        name = "priority",
        description = {
            "Sets a member's priority, overriding its own option. The lowest number takes over within seconds.",
            "Leaders of named logs follow it too. Use 'synod member transfer' to move leadership immediately."
        })
    int priority(
        @Mixin final MemberTarget target,
        @Parameters(
            index = "1", paramLabel = "0-8", description = "Members with a lower number are preferred as leader.")
        final int priority) throws InterruptedException
    {
        return target.setPriority(priority);
    }
}
