// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import io.synod.clock.UncheckedTime;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.transport.PeerIdentity;

/**
 * What a node remembers about itself and its peers across restarts. The replica thread changes it without waiting, and
 * another thread calls {@link #save} when {@link #isSaveDue}.
 */
public final class NodeRecords
{
    /** How often an active node advances its mark, and saves the votes in its logs. */
    static final long MARK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    final long digest;
    final FeatureLevel level = new FeatureLevel();
    final UncheckedTime unchecked;

    private final Path directory;
    private final int life;
    private final int startId;
    private final AtomicLongArray peerDigests = new AtomicLongArray(PeerIdentity.DIGESTS_LENGTH);
    private final AtomicLongArray peerMarks = new AtomicLongArray(PeerIdentity.DIGESTS_LENGTH);
    private final AtomicLongArray peerVolumes = new AtomicLongArray(PeerIdentity.DIGESTS_LENGTH);
    private final AtomicIntegerArray peerVersions = new AtomicIntegerArray(PeerIdentity.DIGESTS_LENGTH);
    private final Map<Integer, RecordedJournal> journals = new ConcurrentSkipListMap<>();
    /** Only marks that are durable may be announced. */
    private volatile NodeFile saved;
    private volatile long witnesses;
    private volatile boolean hasBeenActive = true;
    private volatile boolean hasChanges;
    private volatile boolean hasUrgentChanges;
    private volatile boolean isFailing;
    private volatile long savedNs;

    /**
     * Reads the directory's file, and adds this start to it. Throws if the directory is known to be outdated. {@code
     * life} is the journal's count of starts.
     */
    public NodeRecords(
        final Path directory,
        final long digest,
        final int life,
        final UncheckedTime unchecked,
        final int startId,
        final long nowNs)
    {
        this.startId = startId;
        this.directory = directory;
        this.digest = digest;
        this.life = life;
        this.unchecked = unchecked;
        saved = NodeFile.read(directory, digest);
        witnesses = saved.witnesses();
        if (witnesses != MemberSet.EMPTY)
        {
            throw outdated();
        }
        saved.peers().forEach(peer -> record(peer.id(), peer.digest(), peer.mark()));
        saved.peers().forEach(peer -> recordVolume(peer.id(), peer.volume()));
        level.raiseTo(saved.level());
        // A peer with a lower version must be heard again: it may have gone back while this node was down.
        saved.peers().stream().filter(peer -> peer.version() >= FeatureLevel.CURRENT)
            .forEach(peer -> recordVersion(peer.id(), peer.version()));
        unchecked.merge(saved.unchecked().throughNs(), saved.unchecked().endNs(), saved.unchecked().lagNs());
        // If the file has no lines of journals, its level's life is that of the main journal.
        restore(new NodeFile.Journal(RecordedJournal.MAIN_LOG, digest, saved.life(), 0, List.of()));
        saved.journals().forEach(this::restore);
        try
        {
            mainJournal().onOpened(life);
        }
        finally
        {
            save(nowNs);
        }
    }

    private RecordedJournal restore(final NodeFile.Journal stored)
    {
        final RecordedJournal journal = new RecordedJournal(stored, directory, this::onUrgentChange);
        journals.put(stored.logId(), journal);
        return journal;
    }

    private void onUrgentChange()
    {
        hasChanges = true;
        hasUrgentChanges = true;
    }

    public RecordedJournal mainJournal()
    {
        return journals.get(RecordedJournal.MAIN_LOG);
    }

    /** Records that a named log's journal was opened. Throws if it must not be used. Any thread may call this. */
    public RecordedJournal onOpened(final int logId, final long journalDigest, final int journalLife)
    {
        final RecordedJournal known = journals.get(logId);
        final RecordedJournal journal = known != null && known.digest == journalDigest ? known :
            restore(new NodeFile.Journal(logId, journalDigest, 0, 0, List.of()));
        journal.onOpened(journalLife);
        return journal;
    }

    /** Forgets the named logs with these ids, whose directories are gone. Any thread may call this. */
    public void forgetJournals(final IntPredicate isGone)
    {
        journals.keySet().removeIf(logId -> logId != RecordedJournal.MAIN_LOG && isGone.test(logId));
    }

    private List<NodeFile.Journal> storedJournals()
    {
        return journals.values().stream().map(RecordedJournal::toStored).toList();
    }

    public FeatureLevel level()
    {
        return level;
    }

    long mark()
    {
        return saved.history().mark();
    }

    long digestOf(final int peer)
    {
        return peerDigests.get(peer);
    }

    long markOf(final int peer)
    {
        return peerMarks.get(peer);
    }

    /** The schema version that the recorded incarnation of a peer ran last; 0 if it is unknown. */
    int versionOf(final int peer)
    {
        return peerVersions.get(peer);
    }

    void recordVersion(final int peer, final int version)
    {
        peerVersions.set(peer, version);
        onUrgentChange();
    }

    /** The {@link DataVolume} of the recorded incarnation of a peer. */
    long volumeOf(final int peer)
    {
        return peerVolumes.get(peer);
    }

    void recordVolume(final int peer, final long volume)
    {
        if (peerVolumes.getAndSet(peer, volume) != volume)
        {
            onUrgentChange();
        }
    }

    /** Remembers a peer's mark, unless a later one of that incarnation is known. */
    void record(final int peer, final long peerDigest, final long mark)
    {
        if (peerDigest != digestOf(peer))
        {
            // In this order, save() never pairs the new digest with the former incarnation's mark.
            peerMarks.set(peer, 0);
            peerVersions.set(peer, 0);
            peerDigests.set(peer, peerDigest);
        }
        final long before = peerMarks.get(peer);
        if (Long.compareUnsigned(mark, before) > 0)
        {
            peerMarks.set(peer, mark);
            hasChanges = true;
            if ((int)mark != (int)before)
            {
                hasUrgentChanges = true;
            }
        }
    }

    /** Throws if a peer has seen a mark that this directory does not have, and makes every later startup throw too. */
    void check(final int peer, final long recordedMark)
    {
        if (!saved.history().contains(recordedMark))
        {
            witnesses = MemberSet.of(peer);
            save(savedNs);
            throw outdated();
        }
    }

    private ConfigException outdated()
    {
        return new ConfigException("dataDirectory: " + directory + " has gone back to an earlier state: member " +
            MemberSet.first(witnesses) + " has seen a later one. It may have forgotten votes and acknowledged " +
            "commands, so it must not take part again. Start the member with an empty directory, and run 'synod " +
            "member replace'. If most members are affected, see docs/operating/recovery.md");
    }

    /** Call this whenever the node may have voted. */
    void onActive()
    {
        if (!hasBeenActive)
        {
            hasBeenActive = true;
        }
    }

    /** Whether the file lacks anything that this node knows. This examines every log, so it is meant for a shutdown. */
    public boolean isIncomplete()
    {
        return hasUnsavedChanges() || !storedJournals().equals(saved.journals());
    }

    private boolean hasUnsavedChanges()
    {
        return hasChanges || level.floor() != saved.level() || unchecked.throughNs() != saved.unchecked().throughNs() ||
            unchecked.endNs() != saved.unchecked().endNs() || unchecked.lagNs() != saved.unchecked().lagNs();
    }

    public boolean isSaveDue(final long nowNs)
    {
        final boolean isUrgent = hasUrgentChanges || level.floor() != saved.level() ||
            unchecked.throughNs() - saved.unchecked().throughNs() > UncheckedTime.MARGIN_NS / 2;
        return isUrgent && !isFailing ||
            nowNs - savedNs >= MARK_INTERVAL_NS && (hasBeenActive || isFailing || hasUnsavedChanges());
    }

    /**
     * Writes the file, with a new mark if the node has been active. A failure is not reported, because a member must
     * run on a full disk, for which it has an alarm. It keeps its mark, and tries again later.
     */
    public synchronized void save(final long nowNs)
    {
        final StartHistory history = hasBeenActive || isFailing ? saved.history().advanced(startId) : saved.history();
        hasBeenActive = false;
        hasChanges = false;
        hasUrgentChanges = false;
        savedNs = nowNs;
        final NodeFile next = new NodeFile(digest, history, level.floor(), life,
            new NodeFile.Unchecked(unchecked.throughNs(), unchecked.endNs(), unchecked.lagNs()), witnesses,
            storedJournals(),
            IntStream.range(0, peerDigests.length()).filter(peer -> digestOf(peer) != 0)
            .mapToObj(peer -> new NodeFile.Peer(peer, digestOf(peer), markOf(peer), versionOf(peer), volumeOf(peer)))
            .toList());
        try
        {
            next.write(directory);
            saved = next;
            isFailing = false;
        }
        catch (final IOException ex)
        {
            isFailing = true;
        }
    }
}
