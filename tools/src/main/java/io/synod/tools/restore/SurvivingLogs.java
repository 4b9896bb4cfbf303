// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.StateMachineFault;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogMachine;
import io.synod.client.catalog.CatalogEntry;
import io.synod.journal.StorageFault;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.cli.Mistakes;

/** Chooses each log's most recent replica from the surviving members' data directories, for {@code synod recover}. */
final class SurvivingLogs
{
    /** The chosen copy of each log, by the log's id. Log 0 is the main log. */
    final NavigableMap<Integer, SurvivingCopy> copies = new TreeMap<>();
    final List<BackupSet.Missing> missing = new ArrayList<>();
    /** Warnings for the operator about incomplete replicas and about the catalog. */
    final List<String> warnings = new ArrayList<>();

    private final List<Path> survivors;
    /** For each log id, the data directories that contain a directory for that log. */
    private final NavigableMap<Integer, List<Path>> locations = new TreeMap<>();
    private Catalog catalog = new Catalog();

    /** Reads only the catalog. The members must be stopped. */
    SurvivingLogs(final List<Path> survivors) throws IOException
    {
        this.survivors = survivors;
        for (final Path survivor : survivors)
        {
            new LogDirectories(survivor).ids()
                .forEach(id -> locations.computeIfAbsent(id, absent -> new ArrayList<>()).add(survivor));
        }
        readCatalog(locations.getOrDefault(Catalog.ID, List.of()));
        locations.keySet().removeIf(id -> id == Catalog.ID || catalog.isDropped(id));
    }

    /** Reads the most recent copy of the catalog that can be replayed. */
    private void readCatalog(final List<Path> dataDirectories)
    {
        final List<String> reasons = new ArrayList<>();
        final List<SurvivingCopy> found = read(dataDirectories, Catalog.ID, Catalog.NAME, LogOptions.defaults(),
            reasons);
        while (!found.isEmpty())
        {
            final SurvivingCopy best = found.stream().reduce(null, SurvivingCopy::better);
            try
            {
                final Catalog replayed = new Catalog();
                best.replay(new CatalogMachine(replayed, () -> {}));
                catalog = replayed;
                if (best.isCutShort)
                {
                    warnings.add("the catalog is damaged, so recently dropped logs may return, and recently created " +
                        "ones may be missing without being listed");
                }
                return;
            }
            catch (final UncheckedIOException | StateMachineFault ex)
            {
                reasons.add(ex.getMessage());
                found.remove(best);
            }
        }
        if (!locations.isEmpty())
        {
            warnings.add("the catalog cannot be read, so dropped logs may return, and other logs may be missing " +
                "without being listed: " + (reasons.isEmpty() ? "no survivor has it" : String.join("; ", reasons)));
        }
    }

    /** Whether the cluster has, or may have, any named log. */
    boolean hasNamedLogs()
    {
        return !locations.isEmpty() || catalog.entries().size() > 1 || !warnings.isEmpty();
    }

    /** Reads every replica, and fills {@link #copies}, {@link #missing} and {@link #warnings}. */
    void readAll()
    {
        choose(0, BackupSet.MAIN, LogOptions.defaults(), survivors);
        final TreeSet<Integer> ids = new TreeSet<>(locations.keySet());
        catalog.entries().stream().map(CatalogEntry::id).filter(id -> id != Catalog.ID).forEach(ids::add);
        final Map<String, Integer> idsByName = new HashMap<>();
        for (final int id : ids.descendingSet())
        {
            final LogPlan plan = planOf(id);
            final Integer newer = plan == null ? null : idsByName.putIfAbsent(plan.name(), id);
            if (newer != null)
            {
                warnings.add("log '" + plan.name() + "' with id " + id + " is left out, because the log with id " +
                    newer + " has replaced it");
            }
            else if (plan != null)
            {
                choose(id, plan.name(), plan.options(), locations.getOrDefault(id, List.of()));
            }
        }
    }

    /**
     * Returns a log's name and options, or null if the log is unknown. The catalog is asked first, and a replica's
     * {@link LogPlan} file second: a node writes that file from its catalog, so an undamaged catalog is at least as
     * recent.
     */
    private LogPlan planOf(final int id)
    {
        final CatalogEntry entry = catalog.entry(id);
        if (entry != null)
        {
            return new LogPlan(id, entry.name(), MemberSet.EMPTY, false, entry.options());
        }
        String reason = "";
        for (final Path dataDirectory : locations.get(id))
        {
            try
            {
                return new LogDirectories(dataDirectory).read(id);
            }
            catch (final IOException | StorageFault ex)
            {
                reason = ex.getMessage();
            }
        }
        missing.add(new BackupSet.Missing(id, "(id-" + id + ")", "its name is not known: " + reason));
        return null;
    }

    private void choose(final int id, final String name, final LogOptions options, final List<Path> dataDirectories)
    {
        final List<String> reasons = new ArrayList<>();
        final List<SurvivingCopy> found = read(dataDirectories, id, name, options, reasons);
        if (found.stream().anyMatch(this::isVoter))
        {
            // Ignore the replicas of former members: 'synod log recover' may have replaced their history.
            found.removeIf(copy -> !isVoter(copy) &&
                !MemberSet.contains(catalog.entry(id).actual().learners(), copy.memberId));
        }
        final SurvivingCopy best = found.stream().reduce(null, SurvivingCopy::better);
        final boolean isJoining = found.stream().noneMatch(this::isVoter);
        if (best == null || isJoining && best.lastSequence() == 0)
        {
            found.forEach(copy -> reasons.add("member " + copy.memberId + " was still joining it"));
            missing.add(new BackupSet.Missing(id, name, reasons.isEmpty() ? whereIs(id) : String.join("; ", reasons)));
            return;
        }
        copies.put(id, best);
        if (best.isCutShort)
        {
            warnings.add(BackupSet.titleOf(name) + " ends at command " + best.lastSequence() + ", because " +
                best.directory + " is damaged after it");
        }
        else if (isJoining)
        {
            warnings.add(BackupSet.titleOf(name) + " may lack many commands after " + best.lastSequence() +
                ", because member " + best.memberId + " was still joining it, or had left it");
        }
        reasons.forEach(
            reason -> warnings.add(BackupSet.titleOf(name) + " may have had a more recent copy: " + reason));
    }

    /**
     * Whether a replica belongs to a voter of its log. A voter that the catalog lists as absent does not count: it has
     * lost its replica, and has not been admitted again yet.
     */
    private boolean isVoter(final SurvivingCopy copy)
    {
        final CatalogEntry entry = catalog.entry(copy.id());
        return entry == null || entry.info().state() == LogInfo.State.CREATING ||
            MemberSet.contains(entry.actual().voters() & ~entry.absent(), copy.memberId);
    }

    private String whereIs(final int id)
    {
        final LogInfo log = catalog.entry(id).info();
        return log.state() == LogInfo.State.CREATING ? "it was being created, and no survivor has a replica" :
            "no survivor has a replica. Its members were " + log.replicas();
    }

    /** Returns the readable copies of a log in these data directories. Adds a reason for each unreadable one. */
    private static List<SurvivingCopy> read(
        final List<Path> dataDirectories, final int id, final String name, final LogOptions options,
        final List<String> reasons)
    {
        final List<SurvivingCopy> found = new ArrayList<>();
        for (final Path dataDirectory : dataDirectories)
        {
            final Path directory = id == 0 ? dataDirectory : new LogDirectories(dataDirectory).of(id);
            try
            {
                if (id == 0 || Files.isDirectory(directory.resolve("journal")))
                {
                    found.add(new SurvivingCopy(directory, id, name, options));
                }
            }
            catch (final IOException ex)
            {
                reasons.add(directory + " cannot be read: " + Mistakes.describe(ex));
            }
            catch (final StorageFault | ConfigException ex)
            {
                reasons.add(directory + " cannot be read: " + ex.getMessage());
            }
        }
        return found;
    }
}
