// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.Objects;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

import io.synod.journal.Syncer;
import io.synod.journal.SystemErrors;
import io.synod.member.config.MemberConfig;
import io.synod.member.metrics.Alarms;
import io.synod.transport.client.AlarmKind;

/** The agent that syncs the journal to disk and preallocates its files. */
public final class SyncerAgent implements Agent
{
    private final Syncer syncer;
    private final int memberId;
    private final Alarms alarms;
    private final Runnable onForced;
    private final NanoClock clock;
    /** The last alarm raised; null while the journal has space. */
    private AlarmKind reportedAlarm;
    /** The cause in that alarm. It changes with the free space. */
    private String reportedRefusal;

    public SyncerAgent(
        final Syncer syncer, final MemberConfig config, final Alarms alarms, final Runnable onForced)
    {
        this.syncer = syncer;
        memberId = config.memberId();
        clock = config.environment();
        this.alarms = alarms;
        this.onForced = onForced;
    }

    @Override
    public int doWork()
    {
        final int workCount = syncer.doWork(clock.nanoTime(), onForced);
        if (syncer.isOutOfSpace() ?
            reportedAlarm == null || !Objects.equals(syncer.refusal(), reportedRefusal) : reportedAlarm != null)
        {
            reportSpace();
        }
        return workCount;
    }

    /** Raises or clears the alarm that the next journal segment cannot be created, or updates its cause. */
    private void reportSpace()
    {
        final String refusal = syncer.refusal();
        final AlarmKind missing = !syncer.isOutOfSpace() ? null :
            SystemErrors.isOutOfDescriptors(refusal) ? AlarmKind.FEW_DESCRIPTORS : AlarmKind.DISK_FULL;
        if (reportedAlarm == AlarmKind.DISK_FULL && missing != reportedAlarm)
        {
            alarms.clear(AlarmKind.DISK_FULL);
        }
        reportedAlarm = missing;
        reportedRefusal = refusal;
        if (missing != null)
        {
            alarms.raise(missing, "the next journal segment cannot be created: " + refusal);
        }
    }

    @Override
    public String roleName()
    {
        return "synod-syncer-" + memberId;
    }
}
