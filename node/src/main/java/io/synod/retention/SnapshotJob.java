// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.util.function.Consumer;

import org.agrona.BufferUtil;
import org.agrona.CloseHelper;

import io.synod.journal.StorageFault;
import io.synod.machine.HostedState;
import io.synod.session.LogState;
import io.synod.snapshot.SnapshotDiskFull;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.transport.client.SnapshotOutcome;

/** Writes one snapshot, on a thread that may take its time. */
final class SnapshotJob implements SnapshotWork
{
    private final SnapshotStore store;
    private final long neededFrom;
    private final LogState log;
    private final HostedState machine;
    private final int epoch;
    private final Consumer<Throwable> reports;
    private final Runnable onWritten;
    /** Of the storage: it is unknown what a crash would leave, and the member must stop. Null if there is none. */
    private StorageFault fault;
    private volatile SnapshotOutcome outcome = SnapshotOutcome.UNDER_WAY;

    /**
     * Creates a job.
     *
     * @param neededFrom first slot of the log that older snapshots must be continued by.
     * @param log        state of the log behind a slot.
     * @param machine    state of the hosted machine behind the same slot; null without one. Closed by this job.
     * @param reports    takes errors that do not stop the member.
     * @param onWritten  called at the end, whether or not it has succeeded.
     */
    SnapshotJob(
        final SnapshotStore store,
        final long neededFrom,
        final LogState log,
        final HostedState machine,
        final int epoch,
        final Consumer<Throwable> reports,
        final Runnable onWritten)
    {
        this.store = store;
        this.neededFrom = neededFrom;
        this.log = log;
        this.machine = machine;
        this.epoch = epoch;
        this.reports = reports;
        this.onWritten = onWritten;
    }

    @Override
    public void run()
    {
        SnapshotOutcome result = SnapshotOutcome.FAILED;
        try (HostedState closedAtEnd = machine; SnapshotWriter writer = create())
        {
            if (closedAtEnd == null || closedAtEnd.isFrozen())
            {
                writer.bytesPerSecond(SnapshotWriter.UNFELT_BYTES_PER_SECOND);
            }
            SnapshotSections.write(writer, log, closedAtEnd);
            writer.finish();
            store.keepNewest(SnapshotTaker.SNAPSHOTS_KEPT);
            result = SnapshotOutcome.WRITTEN;
        }
        catch (final IOException failed)
        {
            // The log is kept until a later one succeeds.
            result = failed instanceof SnapshotDiskFull ? SnapshotOutcome.DISK_FULL : SnapshotOutcome.FAILED;
            reports.accept(failed);
        }
        catch (final OutOfMemoryError failed)
        {
            reports.accept(failed);
        }
        catch (final StorageFault stopping)
        {
            fault = stopping;
        }
        finally
        {
            // Up to 8 MiB, which else stay until a collection.
            BufferUtil.free(log.sessions());
            outcome = result;
            onWritten.run();
        }
    }

    @Override
    public boolean holdsMachine()
    {
        return machine != null && !machine.isFrozen();
    }

    @Override
    public long progress()
    {
        return machine == null ? -1 : machine.progress();
    }

    @Override
    public void discard()
    {
        BufferUtil.free(log.sessions());
        outcome = SnapshotOutcome.FAILED;
        CloseHelper.close(reports::accept, machine);
    }

    private SnapshotWriter create() throws IOException
    {
        store.keepContinued(neededFrom);
        return store.create(SnapshotSections.head(log, epoch));
    }

    /**
     * {@link SnapshotOutcome#UNDER_WAY} until the job is done.
     *
     * @throws StorageFault if the member must stop.
     */
    SnapshotOutcome outcome()
    {
        final SnapshotOutcome result = outcome;
        if (result != SnapshotOutcome.UNDER_WAY && fault != null)
        {
            throw fault;
        }
        return result;
    }
}
