// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.Locale;

import io.synod.soak.rig.Rig;

/** What an operator does, or what happens to a machine. Add it to {@link #all}, and it meets every workload. */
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
            new Split(), new CrashDatabase(), new ExceedRights(), new SetZones());
    }

    /** The name of its class, as in {@code drop-part}. */
    default String name()
    {
        return getClass().getSimpleName().replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Applies it to a healthy cluster of three members. It leaves three running, and need not wait for them. */
    void apply(Rig rig) throws Exception;
}
