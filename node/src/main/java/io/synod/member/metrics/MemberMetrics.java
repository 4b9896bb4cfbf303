// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;

import io.synod.environment.NodeEnvironment;
import io.synod.machine.VersionedPart;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.Histogram;
import io.synod.transport.client.KeyStatus;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.PlacementStatus;
import io.synod.transport.client.SnapshotOutcome;
import io.synod.transport.client.VersionDetails;

/**
 * Stores a member's metrics, as counters in shared memory. Only one thread at a time may write a given metric. Any
 * thread, and other processes, may read it.
 */
public final class MemberMetrics
{
    /** The Agrona type id of all of Synod's counters. */
    private static final int TYPE_ID = 2011;

    private final AtomicCounter[] counters;
    private final NodeEnvironment environment;
    private final Alarms alarms;
    private final ElectionCauses elections = new ElectionCauses(this);
    private volatile String members = "";
    private volatile NamedLogsStatus namedLogs;
    private volatile PlacementStatus placement = PlacementStatus.EMPTY;
    private volatile Set<Long> voterSets = Set.of();
    private volatile List<VersionedPart> versions = List.of();
    private volatile boolean isActivationAutomatic;
    private volatile List<MachineVersion> pendingInNamedLogs = List.of();
    private volatile Supplier<List<LinkStatus>> links = List::of;
    private final Histogram forceTimes = new Histogram();
    private final Histogram commandTimes = new Histogram();
    private final AtomicReferenceArray<Histogram> roundTimes = new AtomicReferenceArray<>(Long.SIZE);

    /** Registers a counter for each {@link Metric}, in their order. Both buffers must be filled with zeros. */
    public MemberMetrics(final AtomicBuffer metadata, final AtomicBuffer values, final NodeEnvironment environment)
    {
        this.environment = environment;
        alarms = new Alarms(environment);
        final CountersManager manager = new CountersManager(metadata, values, StandardCharsets.US_ASCII);
        final Metric[] all = Metric.values();
        counters = new AtomicCounter[all.length];
        for (final Metric metric : all)
        {
            counters[metric.ordinal()] = manager.newCounter(metric.label(), TYPE_ID);
        }
    }

    private MemberMetrics(final AtomicCounter[] counters, final NodeEnvironment environment)
    {
        this.environment = environment;
        alarms = new Alarms(environment);
        this.counters = counters;
    }

    /** Creates metrics that no other process reads. */
    public static MemberMetrics unshared(final NodeEnvironment environment)
    {
        final int count = Metric.values().length;
        final ByteBuffer values = ByteBuffer.allocateDirect(count * Long.BYTES);
        return new MemberMetrics(IntStream.range(0, count)
            .mapToObj(i -> new AtomicCounter(new UnsafeBuffer(values, i * Long.BYTES, Long.BYTES), 0))
            .toArray(AtomicCounter[]::new), environment);
    }

    /**
     * Sets a metric. No other thread may write it concurrently. A thread that reads this value also sees everything
     * that the caller wrote before.
     */
    public void set(final Metric metric, final long value)
    {
        counters[metric.ordinal()].setRelease(value);
    }

    public void increment(final Metric metric)
    {
        set(metric, counters[metric.ordinal()].getPlain() + 1);
    }

    /** Reads a metric. The caller also sees everything that the writer wrote before it. */
    public long get(final Metric metric)
    {
        return counters[metric.ordinal()].get();
    }

    /** Fills a status from the metrics, so that the two cannot disagree. */
    public void copyTo(final MemberStatus status)
    {
        status.members = members;
        status.alarms = alarms.now();
        status.log = logStatus();
        status.links.addAll(links());
        status.versions = new ArrayList<>(versions(""));
        status.versionDetails(detailsOf(status.versions));
        final long fingerprint = get(Metric.KEYS_FINGERPRINT);
        status.keys = fingerprint == 0 ? null : new KeyStatus(fingerprint, get(Metric.UNKNOWN_SECRET));
        status.role = (int)get(Metric.ROLE);
        status.promisedBallot = get(Metric.PROMISED_BALLOT);
        status.acceptedThrough = get(Metric.ACCEPTED_THROUGH);
        status.decidedThrough = get(Metric.DECIDED_THROUGH);
        status.decidedSequence = get(Metric.DECIDED_SEQUENCE);
        status.tailPosition = get(Metric.TAIL_POSITION);
        status.durablePosition = get(Metric.DURABLE_POSITION);
        status.campaigns = get(Metric.CAMPAIGNS);
        status.commands = get(Metric.COMMANDS);
        status.refusedFrames = get(Metric.REFUSED_FRAMES);
        status.sessions = (int)get(Metric.SESSIONS);
        status.connections = (int)get(Metric.CONNECTIONS);
        status.subscriptions = (int)get(Metric.SUBSCRIPTIONS);
        status.isJournalFull = get(Metric.JOURNAL_FULL) != 0;
        status.backupAgeMs = get(Metric.BACKUP_TIME) == 0 ? -1 : ageMs(Metric.BACKUP_TIME);
        status.forces = forceTimes.count();
        forceTimes.copyTo(status.forceTimes);
        commandTimes.copyTo(status.commandTimes);
    }

    private LogStatus logStatus()
    {
        final long slot = get(Metric.SNAPSHOT_SLOT);
        return new LogStatus(
            Math.max(1, get(Metric.FIRST_SEQUENCE)),
            slot,
            get(Metric.SNAPSHOT_SEQUENCE),
            slot == 0 ? 0 : ageMs(Metric.SNAPSHOT_TIME),
            get(Metric.JOURNAL_BYTES),
            get(Metric.SNAPSHOT_BYTES),
            get(Metric.FREE_BYTES),
            get(Metric.DISK_GROWTH),
            (int)Math.min(Integer.MAX_VALUE, get(Metric.MISSED_SNAPSHOTS)),
            SnapshotOutcome.of(get(Metric.SNAPSHOT_OUTCOME)));
    }

    private long ageMs(final Metric time)
    {
        return Math.max(0, environment.time() - get(time));
    }

    /** Publishes the membership, in the format of the option {@code members}. */
    public void members(final String addresses)
    {
        if (!addresses.equals(members))
        {
            members = addresses;
        }
    }

    /** The membership; empty until this member participates. Not in shared memory. */
    public String members()
    {
        return members;
    }

    /**
     * Publishes the summary of the node's named logs, with all notes on their problems and lags, worst first. Only for
     * the metrics of log 0.
     */
    public void namedLogs(final NamedLogsStatus status)
    {
        namedLogs = status;
    }

    /** The summary of the named logs; null if they are disabled. Thread-safe; not in shared memory. */
    public NamedLogsStatus namedLogs()
    {
        return namedLogs;
    }

    /** The summary of the named logs, limited to the worst problems and lags that a client may see. */
    public NamedLogsStatus namedLogs(final Predicate<LogNote> isVisible)
    {
        final NamedLogsStatus all = namedLogs;
        return all == null ? null : all.withNotes(Stream.of(false, true).flatMap(isLag -> all.notes().stream()
            .filter(note -> isLag == note.kind().isLag() && isVisible.test(note))
            .limit(NamedLogsStatus.MAX_NOTES / 2)).toList());
    }

    /** Publishes the zones and the sizes of the node's named logs, unfiltered. Used only on the metrics of log 0. */
    public void placement(final PlacementStatus status)
    {
        placement = status;
    }

    /** The zones and sizes of the named logs; empty if they are disabled. Thread-safe; not in shared memory. */
    public PlacementStatus placement()
    {
        return placement;
    }

    /** Publishes the distinct sets of voters that the named logs have. Used only on the metrics of log 0. */
    public void voterSets(final Set<Long> sets)
    {
        voterSets = sets;
    }

    /** The voters of the cluster's named logs; empty if they are disabled. Thread-safe; not in shared memory. */
    public Set<Long> voterSets()
    {
        return voterSets;
    }

    /** Sets the state machines whose code has a version above 0. */
    public void versions(final List<VersionedPart> parts, final boolean isAutomatic)
    {
        isActivationAutomatic = isAutomatic;
        versions = parts;
    }

    /** The versions of the state machines, labeled with a log's name. Thread-safe; not in shared memory. */
    public List<MachineVersion> versions(final String log)
    {
        return versions.isEmpty() ? List.of() : versions.stream().map(part -> new MachineVersion(
            log, part.name(), part.supported(), part.active(), part.statusHash(), isActivationAutomatic)).toList();
    }

    private Map<MachineVersion, VersionDetails> detailsOf(final List<MachineVersion> reported)
    {
        final Map<MachineVersion, VersionDetails> details = new HashMap<>();
        versions.forEach(part -> reported.stream().filter(version -> version.machine().equals(part.name()))
            .forEach(version ->
                details.put(version, new VersionDetails(part.detailHash(), part.serviceHash(), part.stored()))));
        return details;
    }

    /** Publishes the versions that the node's named logs have yet to activate. Only for the metrics of log 0. */
    public void pendingInNamedLogs(final List<MachineVersion> pending)
    {
        pendingInNamedLogs = pending;
    }

    /** The versions that the node's named logs have yet to activate. Thread-safe; not in shared memory. */
    public List<MachineVersion> pendingInNamedLogs()
    {
        return pendingInNamedLogs;
    }

    /** The member's alarms. Thread-safe; not in shared memory. */
    public Alarms alarms()
    {
        return alarms;
    }

    /** Why leaders have changed. Thread-safe; not in shared memory. */
    public ElectionCauses elections()
    {
        return elections;
    }

    /** The journal's fsync latency. Histograms are not in shared memory. */
    public Histogram forceTimes()
    {
        return forceTimes;
    }

    /** The time from a command's arrival at this leader until it is decided and acknowledged to the client. */
    public Histogram commandTimes()
    {
        return commandTimes;
    }

    /** How long a peer takes to accept an entry from this leader: the round trip plus the peer's disk latency. */
    public Histogram roundTimes(final int peer)
    {
        if (roundTimes.get(peer) == null)
        {
            roundTimes.compareAndSet(peer, null, new Histogram());
        }
        return roundTimes.get(peer);
    }

    /** Sets the source of {@link #links()}. The source must be thread-safe. */
    public void links(final Supplier<List<LinkStatus>> source)
    {
        links = source;
    }

    /** The measurements of the links to peers. Thread-safe; not in shared memory. */
    public List<LinkStatus> links()
    {
        // Leave out removed members, whose streams are not closed at once.
        final long current = get(Metric.MEMBERS);
        return links.get().stream()
            .filter(link -> current == MemberSet.EMPTY || MemberSet.contains(current, link.peerId())).toList();
    }

    /** The counter of a metric, for libraries that update it directly. */
    public AtomicCounter counter(final Metric metric)
    {
        return counters[metric.ordinal()];
    }
}
