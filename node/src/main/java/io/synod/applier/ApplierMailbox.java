// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

import io.synod.machine.VersionedPart;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.client.AnswerLimits;

/**
 * Everything that a state machine's applier thread shares with the replica thread. The threads communicate through ring
 * buffers and volatile fields, each of which has a single writer.
 */
public final class ApplierMailbox
{
    /**
     * The ring sizes in bytes, which are powers of two.
     *
     * @param toApplier for peers' digests, and clients' reports of received and missing replies.
     * @param answer    the longest answer that goes into the ring.
     */
    public record Lengths(int toReplica, int toApplier, int queries, int answer)
    {
    }

    /** The default ring sizes. The rings of a named log start small, and grow up to these sizes. */
    public static final Lengths DEFAULT_LENGTHS =
        new Lengths(1 << 20, 1 << 17, 1 << 20, AnswerLimits.MAX_PART_LENGTH);

    private static final int SMALL_RING_LENGTH = 256;

    private final boolean isSmall;
    private final ApplierInbox inbox;
    private final ApplierOutbox outbox;
    private final Consumer<Throwable> reports;
    private final MachineSnapshotMailbox snapshots;
    private final MachineHealth health = new MachineHealth();
    private final StatusTables tables = new StatusTables();
    /** See {@link #applyShort}. Set before the threads start. */
    private LongPredicate shortWork = decided -> false;
    private LongPredicate mayApplyShort = decided -> true;
    private List<VersionedPart> versions = List.of();
    private boolean isActivationAutomatic = true;
    private final GuardedLimit limit = new GuardedLimit(this::report);
    private final Sleeper applier;

    /** {@code reports} receives errors that do not stop the member, and {@code replica} is the replica thread. */
    public ApplierMailbox(final Consumer<Throwable> reports, final Sleeper replica)
    {
        this(reports, replica, new Sleeper(), DEFAULT_LENGTHS, false);
    }

    /** With {@code isSmall}, the rings start short and grow to their lengths, as for one of many logs. */
    public ApplierMailbox(
        final Consumer<Throwable> reports,
        final Sleeper replica,
        final Sleeper applier,
        final Lengths lengths,
        final boolean isSmall)
    {
        this.isSmall = isSmall;
        this.applier = applier;
        snapshots = new MachineSnapshotMailbox(applier);
        this.reports = reports;
        outbox = new ApplierOutbox(newRing(lengths.toReplica()), lengths.answer(), isSmall, replica, applier);
        outbox.reportTo(reports);
        inbox = new ApplierInbox(newRing(lengths.toApplier()), newRing(lengths.queries()), applier);
    }

    /** Stops the replica thread from applying short commands itself. Call this before the replica runs. */
    public void keepOffReplicaThread()
    {
        applyShortOnlyIf(decided -> false);
    }

    /** Lets the replica thread apply commands only if the last decided slot passes a test. */
    public void applyShortOnlyIf(final LongPredicate test)
    {
        mayApplyShort = test.and(mayApplyShort);
    }

    /** Sets whether new versions are activated without an operator. Call this before the replica runs. */
    public void activateAutomatically(final boolean isAutomatic)
    {
        isActivationAutomatic = isAutomatic;
    }

    boolean isActivationAutomatic()
    {
        return isActivationAutomatic;
    }

    void versions(final List<VersionedPart> parts)
    {
        versions = parts;
        health.migrations = parts.stream().filter(VersionedPart::isMigrationPending)
            .map(part -> new MigrationTrial(part, applier::wake)).toArray(MigrationTrial[]::new);
    }

    /** The state machines whose code has a version above 0. Set when the applier is created. */
    public List<VersionedPart> versions()
    {
        return versions;
    }

    boolean isSmall()
    {
        return isSmall;
    }

    public ApplierInbox inbox()
    {
        return inbox;
    }

    ApplierOutbox outbox()
    {
        return outbox;
    }

    /** The mailbox for the state machine's snapshots. Both threads use it. */
    public MachineSnapshotMailbox snapshots()
    {
        return snapshots;
    }

    public MachineHealth health()
    {
        return health;
    }

    /** The state machine's tables for the status page. */
    public StatusTables tables()
    {
        return tables;
    }

    /** Lets the applier thread sleep while there are no commands or queries, and lets the replica thread wake it. */
    public Sleeper applier()
    {
        return applier;
    }

    private GrowingRing newRing(final int capacity)
    {
        return new GrowingRing(isSmall ? SMALL_RING_LENGTH : capacity, capacity);
    }

    void shortWork(final LongPredicate newShortWork)
    {
        shortWork = newShortWork;
    }

    /** The state machine's {@code StateLimit}, with which the replica thread checks requests. */
    public GuardedLimit limit()
    {
        return limit;
    }

    /** Reports an error that does not stop the member. Any thread may call this. */
    public void report(final Throwable problem)
    {
        reports.accept(problem);
    }

    /** Applies commands through a slot, if that takes microseconds. Returns false if the applier has work left. */
    boolean applyShort(final long decided)
    {
        return mayApplyShort.test(decided) && shortWork.test(decided);
    }
}
