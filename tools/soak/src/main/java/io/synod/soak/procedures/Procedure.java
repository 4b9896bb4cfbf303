// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.Locale;

import io.synod.soak.rig.Rig;

/**
 * An operator's action or a machine failure that the soak test applies while all workloads run. List each new procedure
 * in {@link #all}.
 */
public interface Procedure
{
    static List<Procedure> all()
    {
        return List.of(new Upgrade(), new KillMember(), new KillAllMembers(), new PauseMember(), new KillClients(),
            new PauseClients(), new RollingRestart(), new TransferLeader(), new ReplaceMember(), new MoveMember(),
            new ChangeAddress(), new RotateCredentials(), new RevokeClient(), new Restore(), new LoseMajority(),
            new RestoreStream(), new RestoreThrough(), new RestoreTopic(), new DamageReplica(), new RecoverLog(),
            new Recover(), new FillDisk(), new TakeSnapshots(), new DropTopic(), new DropPart(), new DropOffsets(),
            new ResetGroup(), new AlterFullTopic(), new ExpireTopic(), new AlterTopic(), new AddPartitions(),
            new Split(), new CrashDatabase(), new ExceedRights(), new SetZones(), new WrongClock(),
            new BlockMachine(), new DivergeMember(),
            new DamageRecords());
    }

    /** The class name in lower case with hyphens, such as {@code drop-part}. */
    default String name()
    {
        return getClass().getSimpleName().replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Runs on a healthy cluster of three members. Must leave three running, but not necessarily healthy yet. */
    void apply(Rig rig) throws Exception;
}
