// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.LogOptions;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.catalog.Catalog;
import io.synod.download.BackupClient;
import io.synod.messaging.Messaging;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.topics.transactional.TransactionKeys;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * Takes one backup of a running cluster. The main log is copied like any other log, and a log that cannot be copied
 * does not prevent copying the others. If logs exchange messages, the backup first takes a {@link BackupCut}, which
 * fixes a consistent end for each log. Kafka's transactions need one too; see {@link TransactionCut}.
 */
final class ClusterBackup implements AutoCloseable
{
    /** The minimum number of attempts to take a cut. Further attempts are made until the timeout. */
    private static final int ATTEMPTS = 3;
    private static final long PAUSE_MS = 200;
    private static final String NO_LEADER = "no leader: recently acknowledged commands may be missing";

    /**
     * What the operator has asked for.
     *
     * @param hasNamedLogs false for a backup of only the main log.
     * @param names        the named logs or topics to copy, in which case the main log is left out; empty for all logs.
     * @param from         the member to copy from; null for any.
     */
    record Settings(boolean hasNamedLogs, List<String> names, Integer from, long bytesPerSecond, long timeoutNs)
    {
    }

    private final Settings settings;
    private final Party party;
    private final SynodClient client;
    private final SourceLog main;
    private final SourceSurvey survey;
    private final TruncationHolds holds;
    private final Consumer<String> messages;
    private final BooleanSupplier isStopped;

    private final List<BackupSet.Log> copied = new ArrayList<>();
    private final Map<Integer, LogCopier.Copy> copies = new HashMap<>();
    private final List<BackupSet.Missing> missing = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private List<SourceLog> logs = List.of();
    /** Null without named logs. */
    private TransactionCut transactions;
    private BackupCut cut = BackupCut.UNNEEDED;
    private boolean isCutBroken;
    /** Whether a log or the catalog had no leader, so that acknowledged changes may be missing. */
    private boolean mayBeStale;

    ClusterBackup(
        final ClientConfig config, final Settings settings, final Consumer<String> messages,
        final BooleanSupplier isStopped)
    {
        this.settings = settings;
        this.messages = messages;
        this.isStopped = isStopped;
        party = Credentials.party(config.transport());
        if (settings.names.isEmpty())
        {
            // Require the rights on all logs. The catalog lists only the logs that the client's grants cover, so any
            // other log would be left out unnoticed.
            final Party needed = settings.hasNamedLogs && party.hasGrantForm() ? party.onAllLogs() : party;
            needed.require(Right.ADMINISTER);
            needed.require(Right.READ);
        }
        survey = new SourceSurvey(settings.timeoutNs, settings.hasNamedLogs, isStopped);
        holds = new TruncationHolds(settings.from);
        client = config.connect();
        main = new SourceLog(0, BackupSet.MAIN, LogOptions.defaults(), client, config.members()::members,
            () -> connect(config));
    }

    /**
     * Opens a connection for copying the main log. With named logs or without a leader, the connection is provisional:
     * the member does not record the copy as a backup until {@link #confirm}.
     */
    private BackupClient connect(final ClientConfig config)
    {
        final BackupClient connection = new BackupClient(config.newDedicatedLoop(), settings.bytesPerSecond);
        return settings.hasNamedLogs || mayBeStale ? connection.provisional() : connection;
    }

    /** Asks the members which cluster they belong to now, and returns the series that this backup is part of. */
    BackupSeries series()
    {
        try (BackupClient connection = main.copiers().get())
        {
            return BackupSeries.of(
                connection.awaitFormation(survey.timeout()), settings.hasNamedLogs, settings.names);
        }
    }

    /**
     * Copies the logs, and returns their manifest.
     *
     * @throws IOException if the output cannot be written, or not a single log could be copied.
     */
    BackupSet copyTo(final SetOutput output) throws IOException, InterruptedException
    {
        final long writtenMs = System.currentTimeMillis();
        logs = withMain(List.of());
        if (settings.hasNamedLogs)
        {
            prepare();
        }
        for (int i = 0; i < logs.size(); i++)
        {
            // Ask again where the log ends. The copy must reach the cut, and also any position in this log that an
            // already copied log stores, such as a consumer offset.
            copy(logs.get(i), survey.refresh(logs.get(i), logs.subList(i + 1, logs.size())), output);
        }
        if (copied.isEmpty())
        {
            final String cause = missing.isEmpty() ? "its logs were dropped" : logs.equals(List.of(main)) ?
                missing.get(missing.size() - 1).reason() : "no log can be copied; " + missing.get(0);
            throw new IOException(cause + "; run 'synod doctor' to find the cause");
        }
        noteOtherSources();
        copied.sort(Comparator.comparingInt(BackupSet.Log::id));
        return manifest(writtenMs);
    }

    private BackupSet manifest(final long writtenMs) throws InterruptedException
    {
        final List<BackupSet.Log> marked =
            transactions == null ? copied : transactions.withCurrentMarks(copied, settings.names);
        final Optional<String> torn = transactions == null ? Optional.empty() : transactions.problemIn(marked);
        torn.ifPresent(this::warn);
        final boolean hasTransactions = marked.stream().anyMatch(log -> TransactionKeys.hasTransactions(log.options()));
        final boolean usesCut = hasTransactions || BackupCut.isNeededBy(logs);
        final List<BackupSet.Log> listed =
            marked.stream().map(log -> usesCut ? log : log.endingAt(Restore.ALL)).toList();
        // A log that ends after the cut may store positions beyond the ends of the others.
        final boolean needsCut = hasTransactions || copied.stream().anyMatch(log -> Messaging.hasOutbox(log.options()));
        final boolean isConsistent = torn.isEmpty() && !(needsCut && isCutBroken);
        // A warning in the manifest would make the backup incomplete.
        return isConsistent && missing.isEmpty() && !mayBeStale ? new BackupSet(writtenMs, listed) : new BackupSet(
            writtenMs, listed, isConsistent ? BackupSet.Cut.CONSISTENT : BackupSet.Cut.NONE, missing, warnings);
    }

    private List<SourceLog> withMain(final List<SourceLog> named)
    {
        return Stream.concat(settings.names.isEmpty() ? Stream.of(main) : Stream.empty(), named.stream())
            .sorted(Comparator.comparing(SourceLog::rank).thenComparingInt(SourceLog::turn)).toList();
    }

    /** Finds the logs, and the point to which they will be restored. */
    private void prepare() throws IOException, InterruptedException
    {
        final SourceCatalog catalog = new SourceCatalog(client, party, settings.timeoutNs, settings.bytesPerSecond);
        transactions = new TransactionCut(catalog, survey, settings.timeoutNs);
        try
        {
            logs = withMain(catalog.select(settings.names));
            final BooleanSupplier timeout = survey.timeout();
            for (int attempt = 1; !tryCut(catalog) && (attempt < ATTEMPTS || !timeout.getAsBoolean()); attempt++)
            {
                // Wait before retrying, because another backup may be taking its cut.
                Thread.sleep(PAUSE_MS);
            }
        }
        catch (final ExecutionException ex)
        {
            SourceSurvey.refuseIfFatal(ex);
            missing.add(new BackupSet.Missing(Catalog.ID, BackupSet.CATALOG, ex.getCause().getMessage()));
            return;
        }
        if (cut.failure() != null)
        {
            warn("no consistent cut could be taken: " + cut.failure());
        }
        if (catalog.isLocal())
        {
            warn("the catalog has no leader, so the logs are those that one member knows: recently created logs may " +
                "be missing, and recently dropped logs may be included");
            mayBeStale = true;
            checkCount();
        }
    }

    private boolean tryCut(final SourceCatalog catalog) throws IOException, InterruptedException, ExecutionException
    {
        // The survey also connects to each log in advance, so that the cut pauses the logs only briefly.
        survey.ask(logs);
        holds.take(logs, survey);
        cut = transactions.take(logs);
        if (!cut.ends().isEmpty())
        {
            // List the logs again. A log created just before the cut may have received messages, so the cut must be
            // repeated to include it.
            final List<SourceLog> now = withMain(catalog.select(settings.names));
            final Set<Integer> known = logs.stream().map(SourceLog::id).collect(Collectors.toSet());
            if (BackupCut.isNeededBy(now) &&
                now.stream().anyMatch(log -> SourceLog.exchangesMessages(log.options()) && !known.contains(log.id())))
            {
                logs = now;
                cut = new BackupCut(Map.of(), "new logs keep being created");
            }
            else if (TransactionCut.isOutdated(logs, now))
            {
                logs = now;
                transactions.onOutdated();
            }
        }
        return cut.failure() == null && !transactions.isRetryUseful();
    }

    /**
     * Reports missing logs if any member knows more named logs than the catalog listed. That can happen if the list
     * came from a member that has lost its disk: its replica of the catalog is empty until a leader refills it.
     */
    private void checkCount()
    {
        final int known = !settings.names.isEmpty() ? 0 : survey.stateOf(main).statuses().values().stream()
            .mapToInt(status -> status.namedLogs == null ? 0 : status.namedLogs.logs()).max().orElse(0);
        if (known > logs.size() - 1)
        {
            missing.add(new BackupSet.Missing(Catalog.ID, BackupSet.CATALOG,
                "a member knows " + known + " named logs, but only " + (logs.size() - 1) + " were listed"));
        }
    }

    private void copy(final SourceLog log, final SourceState state, final SetOutput output)
        throws IOException, InterruptedException
    {
        final Long end = cut.ends().get(log.id());
        final boolean lacksLeader = end == null && !state.hasLeader();
        final boolean wasStale = mayBeStale;
        mayBeStale |= lacksLeader;
        final LogCopier.Copy copy = new LogCopier(settings.from, holds.sourceOf(log), messages, isStopped)
            .copy(log, state, end == null ? 0 : end, output);
        holds.release(log);
        survey.refuseIfStopped();
        if (copy.summary() == null)
        {
            mayBeStale = wasStale;
            onNotCopied(log, copy.refusal());
            return;
        }
        if (lacksLeader)
        {
            warn((settings.hasNamedLogs ? log + " has " : "there is ") + NO_LEADER);
        }
        final boolean isTruncated = end != null && end != 0 && end < copy.summary().lowestThrough();
        if (isTruncated && (log.dependsOnCut() || TransactionKeys.hasTransactions(log.options())) &&
            (BackupCut.isNeededBy(logs) || TransactionCut.isNeededBy(logs)))
        {
            warn(log + " was truncated beyond the cut before its turn came: use a higher --rate, or retain more of it");
        }
        final boolean isAtCut = end != null && !isTruncated;
        isCutBroken |= !isAtCut && log.dependsOnCut();
        copies.put(log.id(), copy);
        copied.add(new BackupSet.Log(
            log.id(), isAtCut ? end : Restore.ALL, copy.summary().digest(), log.name(), log.options()));
    }

    /** Reports an uncopied log as missing, unless it was dropped and exchanges no messages with other logs. */
    private void onNotCopied(final SourceLog log, final String refusal) throws IOException, InterruptedException
    {
        if (log.id() != 0 && !SourceLog.exchangesMessages(log.options()) && survey.refresh(log, List.of()).isDropped())
        {
            warn(log + " was dropped during the backup, and is left out");
        }
        else
        {
            missing.add(new BackupSet.Missing(log.id(), log.name(), refusal));
        }
    }

    private void noteOtherSources()
    {
        final List<String> others = settings.from == null ? List.of() :
            copied.stream().filter(log -> copies.get(log.id()).from() != settings.from).map(BackupSet.Log::name)
                .toList();
        if (!others.isEmpty())
        {
            messages.accept("copied from other members, because member " + settings.from + " has no usable replica: " +
                BackupMessages.some(others, 8));
        }
    }

    private void warn(final String warning)
    {
        warnings.add(warning);
        messages.accept(warning);
    }

    /** Whether a log that has been copied, or is being copied, had no leader. */
    boolean mayBeStale()
    {
        return mayBeStale;
    }

    BackupSummary mainSummary()
    {
        return copies.get(0).summary();
    }

    long length()
    {
        return copies.values().stream().mapToLong(copy -> copy.summary().length()).sum();
    }

    /**
     * Reports the complete backup to the member that supplied the main log, which records it in its metrics. Does
     * nothing if the backup does not include the main log.
     */
    void confirm()
    {
        if (!settings.hasNamedLogs || !copies.containsKey(0))
        {
            return;
        }
        final int member = copies.get(0).from();
        try (BackupClient connection = main.copiers().get())
        {
            if (!connection.confirm(member, isStopped))
            {
                messages.accept("warning: member " + member + " does not respond, so the metrics lack this backup");
            }
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(holds, client);
    }
}
