// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.synod.applier.ApplierMailbox;
import io.synod.applier.BadSteps;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.member.Member;
import io.synod.member.membership.MemberControl;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipStatus;

/**
 * The node's side of {@code synod skip}. It passes an operator's requests to the right log, has the files of all logs
 * written in the background, and restarts the replicas of named logs that have begun a skipped step.
 */
final class SkipCoordinator implements Runnable, AutoCloseable
{
    private static final long INTERVAL_NS = 500_000_000L;

    private final MemberMetrics mainMetrics;
    private final MemberControl mainControl;
    /** Null without a state machine in the main log. */
    private final ApplierMailbox main;
    private final Supplier<MachineMethod> mainStuckMethod;
    /** Null without named logs. */
    private final ReplicaManager manager;
    private final CallQueue disk;
    private long checkedNs = System.nanoTime();
    private boolean isClosed;

    SkipCoordinator(
        final Member member,
        final ApplierMailbox main,
        final Supplier<MachineMethod> mainStuckMethod,
        final ReplicaManager manager,
        final CallQueue disk)
    {
        mainMetrics = member.metrics();
        this.main = main;
        this.mainStuckMethod = mainStuckMethod;
        this.manager = manager;
        this.disk = disk;
        mainControl = member.control();
        mainControl.skipWith(this::onRequest);
    }

    /** Runs on the replica thread. */
    private SkipStatus onRequest(final SkipRequest request)
    {
        if (request.logId() == 0)
        {
            return answer(request, main == null ? null : main.health().badSteps(), mainMetrics, mainControl);
        }
        final NamedReplica log = manager == null ? null : manager.log(request.logId());
        return log == null ? SkipStatus.NO_MACHINE : answer(request, log.badSteps(), log.metrics(), log.control());
    }

    private static SkipStatus answer(
        final SkipRequest request, final BadSteps steps, final MemberMetrics metrics, final MemberControl control)
    {
        final Membership membership = control.membership();
        return steps == null ? SkipStatus.NO_MACHINE : steps.onRequest(
            request, metrics.get(Metric.APPLIED_SEQUENCE), membership == null ? MemberSet.EMPTY : membership.voters());
    }

    /** Runs on the observer thread, which must not wait for the disk. */
    @Override
    public synchronized void run()
    {
        if (isClosed || System.nanoTime() - checkedNs < INTERVAL_NS)
        {
            return;
        }
        checkedNs = System.nanoTime();
        if (main != null)
        {
            updateFiles(main.health().badSteps(), mainStuckMethod.get(), main.applier()::wake);
        }
        if (manager != null)
        {
            manager.logs().forEach(this::check);
        }
    }

    private void check(final NamedReplica log)
    {
        final BadSteps steps = log.badSteps();
        if (steps != null && steps.needsRestart())
        {
            // A failure is the new replica's fault, and is reported as such.
            final Future<?> unused = manager.restart(log);
        }
        else if (steps != null)
        {
            updateFiles(steps, log.stuckMethod(), log::wake);
        }
    }

    private void updateFiles(final BadSteps steps, final MachineMethod stuck, final Runnable onStored)
    {
        if (stuck != MachineMethod.NONE || steps.isStoreDue())
        {
            disk.add(() ->
            {
                write(steps, stuck);
                onStored.run();
            });
        }
    }

    private static void write(final BadSteps steps, final MachineMethod stuck)
    {
        try
        {
            if (stuck != MachineMethod.NONE)
            {
                steps.onFailure();
            }
            steps.store();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("a failed or skipped command cannot be recorded: " + ex, ex);
        }
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        disk.close();
    }
}
