// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.client.catalog.Alterations;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Recovery;
import io.synod.client.catalog.RecoveryCodec;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Status;
import io.synod.client.catalog.Update;
import io.synod.oldformats.OldSnapshots;
import io.synod.protocol.MemberSet;

/**
 * The replicated state of the catalog, which lists the named logs and their replicas. It only records decisions.
 * Placement is decided outside ({@link Planner}), so that a release can change the placement algorithm without making
 * members diverge. The applier thread changes the state while the node's {@link CatalogAgent} reads it.
 */
public final class Catalog
{
    /** The id of the catalog's own log. Its entry has no valid name, so clients never see it. */
    public static final int ID = CatalogLink.ID;
    /** The name of the catalog's own log, for messages. */
    public static final String NAME = CatalogLink.NAME;

    private static final LogOptions OPTIONS = LogOptions.defaults().withSnapshotInterval(4 << 20);
    /**
     * How many log ids are skipped after a restore from a backup. Restored state machines may remember the ids of logs
     * that are not in the backup, so those ids must not be reused.
     */
    private static final int IDS_SKIPPED = 1_000_000;

    private static final int FORMAT = 2;
    private static final int MAX_FAILURES = 256;

    private final int maxLogs;
    private final TreeMap<Integer, CatalogEntry> entries = new TreeMap<>();
    private final TreeMap<String, Integer> ids = new TreeMap<>();
    private final IdRanges dropped = new IdRanges();
    /** Why recent creations failed, by name, for the clients that wait for them. */
    private final Map<String, String> failures = new LinkedHashMap<>();
    /**
     * For each node, the revision at which it started <i>draining</i>, that is, giving up its replicas before its
     * removal. If the draining has ended, this is the revision at which it ended, negated.
     */
    private final long[] drainRevisions = new long[Long.SIZE];
    /** For each node, the main log's membership epoch when the node began draining; 0 if it is not draining. */
    private final int[] drainEpochs = new int[Long.SIZE];
    /** The last epoch of the catalog's membership in which a learner's promotion was cancelled. */
    private int unsafeEpoch;
    /** For each log that has been altered, the revision of the last alteration. */
    private final TreeMap<Integer, Long> alterations = new TreeMap<>();
    private final TreeMap<Integer, Recovery> recoveries = new TreeMap<>();
    private Zones zones = Zones.NONE;
    private int nextId = ID + 1;
    private long revision;
    private long digest;
    /** Not replicated: the ids whose entries have changed since {@link #takeChanged}. */
    private final Set<Integer> changed = new TreeSet<>();

    public Catalog()
    {
        this(NamedLogs.MAX_LOGS);
    }

    Catalog(final int maxLogs)
    {
        this.maxLogs = maxLogs;
        put(new CatalogEntry(ID, NAME, OPTIONS, 0, 0, Placement.NONE, LogMembership.NONE, 0, 0));
    }

    /** Returns the sequence of the last command. */
    public synchronized long revision()
    {
        return revision;
    }

    /** Returns null if the id was dropped, or has not been issued. */
    public synchronized CatalogEntry entry(final int id)
    {
        return entries.get(id);
    }

    /** Returns all entries in the order of their ids, starting with the catalog's own. */
    public synchronized List<CatalogEntry> entries()
    {
        return new ArrayList<>(entries.values());
    }

    /**
     * Returns whether the log with this id is known to have been dropped. A missing entry alone does not prove that,
     * because this copy of the catalog may be out of date.
     */
    public synchronized boolean isDropped(final int id)
    {
        return dropped.contains(id);
    }

    public synchronized Zones zones()
    {
        return zones;
    }

    synchronized CatalogEntry find(final String name)
    {
        final Integer id = ids.get(name);
        return id == null ? null : entries.get(id);
    }

    synchronized Recovery recovery(final int id)
    {
        return recoveries.getOrDefault(id, Recovery.NONE);
    }

    synchronized String failureOf(final String name)
    {
        return failures.get(name);
    }

    /** Returns the entries whose names start with a prefix, in the order of the names. */
    public List<CatalogEntry> list(final String prefix)
    {
        return page(prefix, "", Integer.MAX_VALUE);
    }

    synchronized List<CatalogEntry> page(final String prefix, final String after, final int limit)
    {
        final boolean isFirst = after.compareTo(prefix) < 0;
        final List<CatalogEntry> page = new ArrayList<>();
        for (final Map.Entry<String, Integer> named : ids.tailMap(isFirst ? prefix : after, isFirst).entrySet())
        {
            if (page.size() == limit || !named.getKey().startsWith(prefix))
            {
                break;
            }
            page.add(entries.get(named.getValue()));
        }
        return page;
    }

    synchronized long drainRevision(final int node)
    {
        return drainRevisions[node];
    }

    synchronized int drainEpoch(final int node)
    {
        return drainEpochs[node];
    }

    /**
     * Returns the last epoch of the catalog's membership in which a learner's promotion was cancelled. Until that epoch
     * ends, a request that is already on its way may still promote the learner.
     */
    synchronized int unsafeEpoch()
    {
        return unsafeEpoch;
    }

    synchronized long draining()
    {
        long draining = MemberSet.EMPTY;
        for (int node = 0; node < drainRevisions.length; node++)
        {
            draining |= drainRevisions[node] <= 0 ? MemberSet.EMPTY : MemberSet.of(node);
        }
        return draining;
    }

    /** Moves the ids of changed entries into a set, and returns the revision that includes these changes. */
    synchronized long takeChanged(final Set<Integer> into)
    {
        into.addAll(changed);
        changed.clear();
        return revision;
    }

    synchronized long digest()
    {
        return digest + nextId + unsafeEpoch + Arrays.hashCode(drainRevisions);
    }

    /** Applies a command as one atomic change. */
    synchronized Status apply(final long sequence, final Request command)
    {
        revision = sequence;
        if (command instanceof Request.Alter alter)
        {
            return alter(alter);
        }
        if (command instanceof Request.OfRecovery request)
        {
            return recover(request);
        }
        if (command instanceof Request.Create create)
        {
            return create(create);
        }
        if (command instanceof Request.Drop drop)
        {
            final CatalogEntry entry = find(drop.name());
            if (entry != null && entry.token() == drop.token())
            {
                drop(entry);
            }
            return Status.OK;
        }
        if (command instanceof Request.Updates updates)
        {
            updates.updates().forEach(this::update);
            return Status.OK;
        }
        return command instanceof Request.Refused ? Status.NOT_PERMITTED : Status.MALFORMED;
    }

    private Status create(final Request.Create create)
    {
        final CatalogEntry existing = find(create.name());
        if (existing != null)
        {
            return existing.token() == create.token() ? Status.OK : Status.EXISTS;
        }
        if (ids.size() >= maxLogs || nextId == Integer.MAX_VALUE)
        {
            return Status.TOO_MANY;
        }
        failures.remove(create.name());
        put(new CatalogEntry(nextId++, create.name(), create.options(), create.token(), revision, Placement.NONE,
            LogMembership.NONE, 0, 0));
        return Status.OK;
    }

    private Status alter(final Request.Alter alter)
    {
        final CatalogEntry entry = find(alter.name());
        if (entry == null || entry.token() != alter.token())
        {
            return Status.MISSING;
        }
        if (entry.isCreating() || alterations.getOrDefault(entry.id(), 0L) > alter.revision())
        {
            return Status.CONFLICT;
        }
        if (Alterations.refusalOf(entry.options(), alter.options()) != null)
        {
            return Status.MALFORMED;
        }
        alterations.put(entry.id(), revision);
        digest -= digestOf(entry);
        put(new CatalogEntry(entry.id(), entry.name(), alter.options(), entry.token(), revision, entry.wanted(),
            entry.actual(), entry.absent(), entry.applicants()));
        return Status.OK;
    }

    private Status recover(final Request.OfRecovery request)
    {
        final CatalogEntry entry = find(request.name());
        if (entry == null || entry.isCreating())
        {
            return Status.MISSING;
        }
        final Recovery recovery = recovery(entry.id());
        if (request instanceof Request.Examine)
        {
            putRecovery(entry.id(), recovery.asked(revision, entry));
            return Status.OK;
        }
        if (!(request instanceof Request.Recover order))
        {
            return Status.MALFORMED;
        }
        if (!recovery.allows(order, entry))
        {
            return recovery.order().token() == order.token() ? Status.OK : Status.CONFLICT;
        }
        putRecovery(entry.id(), recovery.ordered(order, entry));
        change(entry, entry.wanted(), entry.actual(), entry.actual().members(), MemberSet.EMPTY);
        return Status.OK;
    }

    private void putRecovery(final int id, final Recovery recovery)
    {
        recoveries.put(id, recovery);
        changed.add(id);
    }

    private void update(final Update update)
    {
        if (update instanceof Update.Locate locate)
        {
            zones = zones.with(locate.node(), locate.site());
        }
        else if (update instanceof Update.OfRecovery ofRecovery && recoveries.containsKey(ofRecovery.id()))
        {
            putRecovery(ofRecovery.id(), recovery(ofRecovery.id()).with(ofRecovery));
        }
        else if (update instanceof Update.Drain drain)
        {
            markDraining(drain);
        }
        else if (update instanceof Update.Place place && entries.containsKey(place.id()))
        {
            place(entries.get(place.id()), place);
        }
        else if (update instanceof Update.Report report && entries.containsKey(report.id()))
        {
            report(entries.get(report.id()), report.membership());
        }
        else if (update instanceof Update.Apply apply && entries.containsKey(apply.id()))
        {
            recordAbsence(entries.get(apply.id()), apply);
        }
        else if (update instanceof Update.Restored restored)
        {
            restore(restored);
        }
        else if (update instanceof Update.Fail fail && fail.id() != ID && entries.containsKey(fail.id()))
        {
            fail(entries.get(fail.id()), fail.cause());
        }
    }

    private void markDraining(final Update.Drain drain)
    {
        final int node = drain.node();
        if (drain.revision() >= Math.abs(drainRevisions[node]) && drain.epoch() >= drainEpochs[node])
        {
            drainRevisions[node] = drain.isDraining() ? revision : -revision;
            drainEpochs[node] = drain.isDraining() ? drain.epoch() : 0;
        }
    }

    private void restore(final Update.Restored log)
    {
        if (log.id() > ID && !entries.containsKey(log.id()) && !ids.containsKey(log.name()) && !isDropped(log.id()))
        {
            put(new CatalogEntry(log.id(), log.name(), log.options(), log.id(), revision, log.placement(),
                new LogMembership(1, log.placement().voters(), MemberSet.EMPTY), MemberSet.EMPTY, MemberSet.EMPTY));
            nextId = (int)Math.min(Integer.MAX_VALUE, Math.max(nextId, (long)log.id() + IDS_SKIPPED));
        }
    }

    private void place(final CatalogEntry entry, final Update.Place place)
    {
        final Placement placement = place.placement();
        final long added = placement.voters() & ~entry.wanted().voters();
        if (place.revision() != entry.revision() || placement.voters() == MemberSet.EMPTY || (added & draining()) != 0)
        {
            return;
        }
        if (entry.id() == ID && (entry.wanted().voters() & ~placement.voters() & entry.actual().learners()) != 0)
        {
            unsafeEpoch = entry.actual().epoch();
        }
        if (entry.id() == ID || !entry.isCreating() || entry.wanted().voters() == MemberSet.EMPTY)
        {
            change(entry, placement, entry.actual(), entry.absent(), entry.applicants());
        }
        else if (nextId < Integer.MAX_VALUE)
        {
            // Recreate the log under a new id, because its original founders (initial voters) may still elect a leader
            // under the old id.
            drop(entry);
            put(new CatalogEntry(
                nextId++, entry.name(), entry.options(), entry.token(), revision, placement, LogMembership.NONE, 0, 0));
        }
    }

    private void report(final CatalogEntry entry, final LogMembership membership)
    {
        final Recovery recovery = recovery(entry.id());
        if (recovery.isPending(entry))
        {
            if (!recovery.isObsolete(membership))
            {
                // Keep only the recovery's surviving replica, so that the planner replaces the lost nodes.
                change(entry, new Placement(membership.voters(), MemberSet.EMPTY, MemberSet.first(membership.voters())),
                    membership,
                    MemberSet.EMPTY, MemberSet.EMPTY);
            }
            return;
        }
        if (membership.epoch() > entry.actual().epoch())
        {
            final long removed = entry.actual().members() & ~membership.members();
            zones = entry.id() == ID ? zones.without(removed) : zones;
            change(entry, entry.wanted(), membership, entry.absent() & ~removed, entry.applicants());
        }
    }

    private void recordAbsence(final CatalogEntry entry, final Update.Apply apply)
    {
        if (recovery(entry.id()).isPending(entry))
        {
            return;
        }
        final long node = MemberSet.of(apply.node());
        change(entry, entry.wanted(), entry.actual(), (entry.absent() & ~node) | (apply.isAbsent() ? node : 0),
            (entry.applicants() & ~node) | (apply.isApplying() ? node : 0));
    }

    private void fail(final CatalogEntry entry, final String cause)
    {
        if (entry.isCreating())
        {
            drop(entry);
            failures.put(entry.name(), cause);
            if (failures.size() > MAX_FAILURES)
            {
                failures.remove(failures.keySet().iterator().next());
            }
        }
    }

    private void change(
        final CatalogEntry entry, final Placement wanted, final LogMembership actual, final long absent,
        final long applicants)
    {
        final long stillAbsent = absent & (wanted.members() | actual.members());
        digest -= digestOf(entry);
        final LogOptions options =
            entry.isCreating() && actual.epoch() > 0 ? ImportSource.removeFrom(entry.options()) : entry.options();
        put(new CatalogEntry(entry.id(), entry.name(), options, entry.token(), revision, wanted, actual,
            stillAbsent, applicants & stillAbsent));
    }

    private void put(final CatalogEntry entry)
    {
        entries.put(entry.id(), entry);
        if (entry.id() != ID)
        {
            ids.put(entry.name(), entry.id());
        }
        digest += digestOf(entry);
        changed.add(entry.id());
    }

    private void drop(final CatalogEntry entry)
    {
        entries.remove(entry.id());
        ids.remove(entry.name());
        alterations.remove(entry.id());
        recoveries.remove(entry.id());
        dropped.add(entry.id());
        digest -= digestOf(entry);
        changed.add(entry.id());
    }

    private static long digestOf(final CatalogEntry entry)
    {
        long hash = entry.id();
        for (final long part : new long[] {entry.name().hashCode(), entry.token(), entry.revision(),
            entry.wanted().voters(), entry.actual().epoch(), entry.actual().voters(), entry.absent()})
        {
            hash = hash * 0x9E3779B97F4A7C15L + part;
        }
        return hash;
    }

    synchronized void writeTo(final DataOutput out) throws IOException
    {
        out.writeInt(FORMAT);
        out.writeLong(revision);
        out.writeInt(nextId);
        out.writeInt(unsafeEpoch);
        CatalogCodec.writeList(out, entries.values(), CatalogCodec::writeEntry);
        dropped.writeTo(out);
        CatalogCodec.writeMap(out, failures, DataOutput::writeUTF, DataOutput::writeUTF);
        for (int node = 0; node < drainRevisions.length; node++)
        {
            out.writeLong(drainRevisions[node]);
            out.writeInt(drainEpochs[node]);
        }
        CatalogCodec.writeList(out, zones.reports(), CatalogCodec::writeLocate);
        CatalogCodec.writeMap(out, alterations, DataOutput::writeInt, DataOutput::writeLong);
        CatalogCodec.writeMap(out, recoveries, DataOutput::writeInt, RecoveryCodec::write);
    }

    synchronized void readFrom(final DataInput in) throws IOException
    {
        final int format = in.readInt();
        if (format != FORMAT && !OldSnapshots.isCatalogWithoutZones(format))
        {
            throw new IOException("the catalog's snapshot has format " + format + ": upgrade this member");
        }
        // Keep the revision at 0 until the end. If reading fails, the agent then treats the state as outdated and does
        // not act on it.
        revision = 0;
        final long snapshotRevision = in.readLong();
        nextId = in.readInt();
        unsafeEpoch = in.readInt();
        changed.addAll(entries.keySet());
        entries.clear();
        ids.clear();
        digest = 0;
        CatalogCodec.readList(in, CatalogCodec::readEntry).forEach(this::put);
        dropped.readFrom(in);
        CatalogCodec.readMap(in, failures, DataInput::readUTF, DataInput::readUTF);
        for (int node = 0; node < drainRevisions.length; node++)
        {
            drainRevisions[node] = in.readLong();
            drainEpochs[node] = in.readInt();
        }
        zones = Zones.NONE;
        alterations.clear();
        recoveries.clear();
        if (format == FORMAT)
        {
            CatalogCodec.readList(in, CatalogCodec::readLocate).forEach(this::update);
            CatalogCodec.readMap(in, alterations, DataInput::readInt, DataInput::readLong);
            CatalogCodec.readMap(in, recoveries, DataInput::readInt, RecoveryCodec::read);
        }
        revision = snapshotRevision;
    }
}
