// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import org.agrona.CloseHelper;

import io.synod.CommandHandler;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.handle.OpenHandles;
import io.synod.journal.JournalReader;
import io.synod.journal.MappedJournal;
import io.synod.journal.UncachedInput;
import io.synod.member.clients.AeronResponseLinks;
import io.synod.member.clients.DecidedWaiters;
import io.synod.member.clients.LocalSubscription;
import io.synod.member.clients.MemberWiring;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.MemberControl;
import io.synod.member.membership.MembersFile;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.peers.FeatureLevel;
import io.synod.member.peers.NodeRecords;
import io.synod.member.peers.RecordedJournal;
import io.synod.member.storage.JournalEntries;
import io.synod.member.storage.MemberSnapshots;
import io.synod.protocol.MemberSet;
import io.synod.snapshot.SnapshotScan;
import io.synod.spi.JournalSubscription;
import io.synod.support.SubjectFilter;
import io.synod.transport.aeron.Sleeper;

/**
 * A member of one replicated log: its journal, its connections to clients, and its state machine. {@link MemberHost}
 * assembles it.
 */
public final class Member implements AutoCloseable
{
    /** The name of the journal's subdirectory in the data directory. */
    static final String JOURNAL = "journal";
    static final String SNAPSHOTS = "snapshots";
    /** See {@link io.synod.spi.ReplicaHost#scratchDirectory}. */
    public static final String SCRATCH = "scratch";

    /** The space reserved for a snapshot of unknown length. */
    private static final int SHORT_SNAPSHOT_LENGTH = 128 << 10;

    private final MemberConfig config;
    private final MappedJournal journal;
    private final RecordedJournal recorded;
    private final MemberMetrics metrics;
    private final MemberControl control;
    private final MemberWiring wiring;
    private final AeronResponseLinks links;
    private final MemberSnapshots snapshots;
    private final DecidedWaiters waiters;
    private final MemberPorts ports;
    private final boolean hasMachine;
    private final OpenHandles subscriptions = new OpenHandles();
    private final AtomicLong decidedThrough = new AtomicLong();
    private final int life;
    private volatile boolean isClosed;
    /** Null until the host has created it. */
    private volatile FeederAgent feeder;
    private volatile LiveOptions options;
    /** New options that the replica thread has not picked up yet; null if there are none. */
    private final AtomicReference<LiveOptions> changed = new AtomicReference<>();

    /** Opens the snapshots; the member does not participate yet. */
    Member(
        final MemberConfig config,
        final MappedJournal journal,
        final MemberMetrics metrics,
        final MemberControl control,
        final MemberWiring wiring,
        final MemberPorts ports,
        final boolean hasMachine)
    {
        this.ports = ports;
        this.hasMachine = hasMachine;
        this.control = control;
        this.config = config;
        options = config.live();
        this.journal = journal;
        final NodeRecords records = wiring.records();
        recorded = config.isNamed() ?
            records.onOpened(config.identity().groupId(), journal.incarnation().digest(), journal.life()) :
            records.mainJournal();
        this.metrics = metrics;
        this.wiring = wiring;
        waiters = new DecidedWaiters(this::decidedThrough, config.environment());
        metrics.links(wiring.streams().peers()::links);
        links = new AeronResponseLinks(wiring, config);
        life = journal.life();
        snapshots = new MemberSnapshots(config, wiring.writers(), wiring.reports());
        // Tell the syncer how much disk space to leave free for snapshots. The replica thread updates the amount later,
        // but the syncer thread may create a segment before the first update.
        journal.syncer().leaveFree(snapshots.store.lackingReserve());
        snapshots.store.beforeEachFile(length -> journal.freeSpaceToTruncate(Math.max(length, SHORT_SNAPSHOT_LENGTH)));
    }

    /** Returns the initial members of the replica in a directory; empty if its log has not formed. */
    public static long foundersOf(final Path directory)
    {
        final long[] digests = new MembersFile(directory).read();
        long founders = MemberSet.EMPTY;
        for (int id = 0; digests != null && id < digests.length; id++)
        {
            founders |= digests[id] == 0 ? MemberSet.EMPTY : MemberSet.of(id);
        }
        return founders;
    }

    /**
     * The syncer thread, which sleeps while all records are durable. After writing records, the replica thread either
     * wakes it or syncs them itself.
     */
    public Sleeper syncer()
    {
        return wiring.syncer();
    }

    /** The last slot that is decided. Any thread may call this, and may then read the journal up to that slot. */
    public long decidedThrough()
    {
        return decidedThrough.getAcquire();
    }

    /** Called by the replica thread, after all else that it publishes about these slots. */
    void publishDecided(final long slot)
    {
        decidedThrough.setRelease(slot);
    }

    JournalEntries entries(final JournalReader reader)
    {
        return new JournalEntries(reader, () -> metrics.get(Metric.FIRST_SEQUENCE));
    }

    /**
     * Verifies the journal and the snapshots as they are on disk, and blocks meanwhile. The replica thread acts on any
     * damage. Any thread may call this, even while the member is being closed.
     *
     * @return whether a snapshot is damaged, in which case the caller must wake a replica that sleeps.
     */
    public boolean scan(final UncachedInput input) throws IOException
    {
        journal.scan(input.in(config.directory().resolve(JOURNAL)));
        new SnapshotScan(snapshots.store, input.in(config.directory().resolve(SNAPSHOTS))).run();
        return !snapshots.store.damaged().isEmpty();
    }

    /** Describes where the state machine is stuck writing a snapshot; null if it is not. Thread-safe. */
    public String snapshotStall()
    {
        return snapshots.writer.stall();
    }

    /**
     * Declares that the application no longer needs the commands up to a sequence, inclusive. Thread-safe.
     *
     * @throws SynodException with the reason {@code MISUSE} if a state machine or a retention limit controls
     *     truncation.
     */
    public void releaseThrough(final long sequence)
    {
        if (hasMachine || options.retention().isLimited())
        {
            throw new SynodException(Reason.MISUSE, "member " + config.memberId() + " truncates its log " +
                (hasMachine ? "up to the snapshots of its state machine: releaseThrough is only for logs " +
                "without a state machine" :
                    "according to retention.bytes and retention.age: unset them to use releaseThrough"));
        }
        snapshots.released.accumulateAndGet(sequence, Math::max);
    }

    /** See {@link io.synod.spi.ReplicaHost#renewSnapshot}. The caller must wake a replica that sleeps. */
    public void renewSnapshot()
    {
        snapshots.mailbox.renewals.incrementAndGet();
    }

    /** See {@link io.synod.spi.ReplicaHost#truncateThrough}. The caller must wake a replica that sleeps. */
    public void truncateThrough(final long sequence)
    {
        snapshots.mailbox.superseded.accumulateAndGet(sequence, Math::max);
    }

    /** See {@link io.synod.spi.ReplicaHost#eraseThrough}. The caller must wake a replica that sleeps. */
    public void eraseThrough(final long sequence)
    {
        truncateThrough(sequence);
        snapshots.mailbox.erased.accumulateAndGet(sequence, Math::max);
    }

    /**
     * Subscribes to the member's own journal, starting at {@code fromSequence} (at least 1). The handler is called
     * during polls.
     *
     * @throws SynodException with the reason {@code CLOSED} if the member was closed.
     */
    public JournalSubscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return subscribe(fromSequence, null, handler);
    }

    /** The filter is null for all commands. */
    public JournalSubscription subscribe(
        final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        final JournalReader reader = journal.newReader();
        final Consumer<LocalSubscription> onClose = closed ->
        {
            subscriptions.remove(closed);
            reader.close();
        };
        final LocalSubscription subscription = new LocalSubscription(
            entries(reader), waiters, fromSequence, filter, handler, onClose);
        subscriptions.add(subscription);
        if (isClosed)
        {
            subscription.close();
            throw new SynodException(Reason.CLOSED, "the node of member " + config.memberId() + " was closed");
        }
        return subscription;
    }

    /** Ends the blocking polls of this member's subscriptions. */
    public void onFault(final Throwable fault)
    {
        waiters.onFault(fault);
    }

    /** Applies new options. Any thread may call this; it may block on the disk. */
    public void use(final LiveOptions newOptions)
    {
        options = ports.options(newOptions.withRetention(
            newOptions.retention().fittedTo(hasMachine, journal.segmentLength(), snapshots.diskBytes())));
        changed.set(options);
    }

    /** Returns the options if they have changed since the last call, or else null. Called by the replica thread. */
    LiveOptions takeChanged()
    {
        return changed.get() == null ? null : changed.getAndSet(null);
    }

    LiveOptions options()
    {
        return options;
    }

    /** Whether the caller is the handler of a local subscription, and so must not wait for the member to close. */
    public boolean isHandling()
    {
        return subscriptions.isHandling();
    }

    MemberConfig config()
    {
        return config;
    }

    MappedJournal journal()
    {
        return journal;
    }

    RecordedJournal recorded()
    {
        return recorded;
    }

    AeronResponseLinks links()
    {
        return links;
    }

    void feeder(final FeederAgent agent)
    {
        feeder = agent;
    }

    /** Called by the replica thread after {@link #publishDecided}, if there are remote subscriptions. */
    void feed(final long nowNs)
    {
        final FeederAgent agent = feeder;
        if (agent == null || !agent.feedShort(decidedThrough(), nowNs))
        {
            links.feeder.wake();
        }
    }

    DecidedWaiters waiters()
    {
        return waiters;
    }

    boolean hasMachine()
    {
        return hasMachine;
    }

    MemberPorts ports()
    {
        return ports;
    }

    public FeatureLevel featureLevel()
    {
        return wiring.level();
    }

    public MemberWiring wiring()
    {
        return wiring;
    }

    public MemberSnapshots snapshots()
    {
        return snapshots;
    }

    public MemberControl control()
    {
        return control;
    }

    public MemberMetrics metrics()
    {
        return metrics;
    }

    /** The number of times that the journal has been opened, including this time. */
    public int life()
    {
        return life;
    }

    /** Closes the streams to this log's clients. Call this on the replica thread, after the feeder has stopped. */
    public void closeStreams()
    {
        links.close();
    }

    /** Call this only when the member's agents have stopped. */
    @Override
    public void close()
    {
        isClosed = true;
        subscriptions.closeAll();
        CloseHelper.closeAll(snapshots, links);
    }
}
