// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.Objects;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

import io.synod.journal.Syncer;
import io.synod.transport.client.AlarmKind;

/** The thread that forces the journal to disk, and creates its files in advance. */
final class SyncerAgent implements Agent
{
    private final Syncer syncer;
    private final NanoClock clock;
    private final int memberId;
    private final Alarms alarms;
    private final Runnable onForced;
    /** The alarm that was raised last; null while the journal has room. */
    private AlarmKind told;
    /** The reason that this alarm gives. It changes with the free space. */
    private String reportedRefusal;

    SyncerAgent(
        final Syncer syncer,
        final NanoClock clock,
        final int memberId,
        final Alarms alarms,
        final Runnable onForced)
    {
        this.alarms = alarms;
        this.onForced = onForced;
        this.syncer = syncer;
        this.clock = clock;
        this.memberId = memberId;
    }

    @Override
    public int doWork()
    {
        final int workCount = syncer.doWork(clock.nanoTime());
        if (workCount > 0)
        {
            onForced.run();
        }
        if (syncer.isOutOfRoom() ? told == null || !Objects.equals(syncer.refusal(), reportedRefusal) : told != null)
        {
            tellRoom();
        }
        return workCount;
    }

    /** What the journal lacks may change while it has no next file. */
    private void tellRoom()
    {
        final String refusal = syncer.refusal();
        final AlarmKind missing = !syncer.isOutOfRoom() ? null :
            OpenFiles.isCauseOf(refusal) ? AlarmKind.FEW_DESCRIPTORS : AlarmKind.DISK_FULL;
        if (told == AlarmKind.DISK_FULL && missing != told)
        {
            alarms.clear(AlarmKind.DISK_FULL);
        }
        told = missing;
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
