// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.agrona.BufferUtil;
import org.agrona.CloseHelper;

import io.synod.journal.StorageFault;
import io.synod.machine.MachineState;
import io.synod.machine.SnapshotFailure;
import io.synod.session.LogState;
import io.synod.snapshot.SnapshotDiskFull;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.transport.client.SnapshotOutcome;

/** Writes one snapshot, on a thread that may block. */
final class SnapshotJob implements SnapshotWork
{
    private final SnapshotStore store;
    private final long neededFrom;
    private final LogState log;
    private final MachineState machine;
    private final int epoch;
    private final Consumer<Throwable> reports;
    private final Runnable onWritten;
    private final AtomicLong fileProgress = new AtomicLong();
    private boolean isMachineReleased;
    /** A storage fault, after which durability is unknown and the member must stop. Null if there is none. */
    private StorageFault fault;
    private String failure;
    private volatile SnapshotOutcome outcome = SnapshotOutcome.UNDER_WAY;

    /**
     * @param neededFrom the first slot that the log must keep. A snapshot is deleted if slots are missing between its
     *     end and this one.
     * @param log        the log's state at a slot.
     * @param machine    the state machine's state at the same slot; null without one. This job closes it.
     * @param reports    receives errors that do not stop the member.
     * @param onWritten  called once the state machine is no longer needed, on success or failure.
     */
    SnapshotJob(
        final SnapshotStore store,
        final long neededFrom,
        final LogState log,
        final MachineState machine,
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
        try (MachineState closedAtEnd = machine; SnapshotWriter writer = create())
        {
            if (closedAtEnd == null || closedAtEnd.isFrozen())
            {
                writer.bytesPerSecond(SnapshotWriter.BACKGROUND_BYTES_PER_SECOND);
            }
            SnapshotSections.write(writer, log, closedAtEnd, fileProgress::incrementAndGet);
            if (writer.hasFiles())
            {
                // The files are linked, so commands need not wait while they are checksummed and synced.
                machine.close();
                releaseMachine();
            }
            writer.finish();
            store.keepNewest(SnapshotTaker.SNAPSHOTS_KEPT);
            result = SnapshotOutcome.WRITTEN;
        }
        catch (final IOException failed)
        {
            // The log is retained until a later snapshot succeeds.
            result = failed instanceof SnapshotDiskFull ? SnapshotOutcome.DISK_FULL : SnapshotOutcome.FAILED;
            failure = failed instanceof SnapshotFailure ofMachine ? ofMachine.brief() : failed.toString();
            // A replica that closes interrupts this thread, which closes the file.
            if (!Thread.currentThread().isInterrupted())
            {
                reports.accept(failed);
            }
        }
        catch (final OutOfMemoryError failed)
        {
            failure = failed.toString();
            reports.accept(failed);
        }
        catch (final StorageFault stopping)
        {
            fault = stopping;
        }
        finally
        {
            // Frees up to 8 MiB, which would otherwise wait for a garbage collection.
            BufferUtil.free(log.sessions());
            outcome = result;
            releaseMachine();
        }
    }

    private void releaseMachine()
    {
        if (!isMachineReleased)
        {
            isMachineReleased = true;
            onWritten.run();
        }
    }

    @Override
    public boolean blocksMachine()
    {
        return machine != null && !machine.isFrozen();
    }

    @Override
    public long progress()
    {
        final long progress = machine == null ? -1 : machine.progress();

        return progress < 0 ? progress : progress + fileProgress.get();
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

    /** {@link SnapshotOutcome#UNDER_WAY} until done. Throws {@link StorageFault} if the member must stop. */
    SnapshotOutcome outcome()
    {
        final SnapshotOutcome result = outcome;
        if (result != SnapshotOutcome.UNDER_WAY && fault != null)
        {
            throw fault;
        }
        return result;
    }

    /** Why the {@link #outcome} is {@link SnapshotOutcome#FAILED}. */
    String failure()
    {
        return failure == null ? "see the member's error log" : failure;
    }
}
