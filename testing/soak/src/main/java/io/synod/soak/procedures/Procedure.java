// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * An operator's action or a machine failure that the soak test applies while all workloads run. List each new procedure
 * in {@link #all}.
 */
public interface Procedure
{
    static List<Procedure> all()
    {
        final List<Procedure> all = new ArrayList<>(List.of(new Upgrade(), new KillMember(), new KillAllMembers(),
            new PauseMember(), new KillClients(), new PauseClients(), new RollingRestart(), new TransferLeader(),
            new ReplaceMember(), new MoveMember(), new ChangeAddress(), new RotateCredentials(), new RevokeClient(),
            new Restore(), new LoseMajority(), new RestoreStream(), new RestoreThrough(), new DamageReplica(),
            new Recover(), new FillDisk(), new TakeSnapshots(), new AlterFullTopic(), new ExpireTopic(), new Split(),
            new CrashDatabase(), new ExceedRights(), new SetZones(), new WrongClock(), new BlockMachine(),
            new DivergeMember(), new DamageRecords(), new RecoverLagging(), new ReplayCompacted(),
            new StarveMembers()));
        for (final SoakTopic topic : List.of(SoakTopic.ORDERS, SoakTopic.CLICKS))
        {
            all.addAll(List.of(new RestoreTopic(topic), new RecoverLog(topic), new DropTopic(topic),
                new DropPart(topic), new DropOffsets(topic), new ResetGroup(topic), new AlterTopic(topic),
                new AddPartitions(topic), new RecoverLaggingLog(topic)));
        }
        for (final SoakTopic topic : SoakTopic.WITH_TRANSACTIONS)
        {
            all.addAll(
                List.of(new RecoverLog(topic), new DropTopic(topic), new DropPart(topic), new AddPartitions(topic)));
        }
        all.addAll(List.of(new RestoreTopic(SoakTopic.PAYMENTS), new DropOffsets(SoakTopic.PAYMENTS),
            new AlterTopic(SoakTopic.PAYMENTS)));
        return all;
    }

    /** The class name in lower case with hyphens, such as {@code drop-part}. */
    default String name()
    {
        return getClass().getSimpleName().replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** What the procedure needs, if the run lacks it. */
    default Optional<String> unmetNeed(final Rig rig)
    {
        return Optional.empty();
    }

    /** False if the workloads must notice nothing: no failure, not even a transient one, and no repeated record. */
    default boolean isFault()
    {
        return true;
    }

    /** Runs on a healthy cluster of three members. Must leave three running, but not necessarily healthy yet. */
    void apply(Rig rig) throws Exception;
}
