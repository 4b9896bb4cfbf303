// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.StateMachineFault;
import io.synod.transport.client.MachineMethod;

/**
 * Stops a member whose raw state machines replay the log with other responses or digests than before its restart; see
 * {@code docs/internals/machine-health.md}. Only the thread that uses the state machine may call it.
 */
public final class RawReplayVerifier
{
    /** The shortest time between two writes of the file. */
    private static final long WRITE_INTERVAL_NS = 500_000_000L;

    private final Applier applier;
    private final DigestHistory digests;
    private final RawResults results;
    private final ResponsesFile file;
    private final BooleanSupplier isReleased;
    private final Consumer<Throwable> reports;
    /** What the previous process has noted; null if nothing is left to compare. */
    private ResponsesFile.Note noted;
    private boolean isWriting = true;
    private boolean isFailureReported;
    private long writtenSlot = -1;
    private long writtenNs;

    /**
     * Keeps its file in the directory of {@code beside}.
     *
     * @param isReleased whether the application may have closed the state, on any thread.
     */
    public RawReplayVerifier(
        final Applier applier,
        final DigestHistory digests,
        final ResultsFile beside,
        final BooleanSupplier isReleased,
        final Consumer<Throwable> reports)
    {
        this.applier = applier;
        this.digests = digests;
        this.isReleased = isReleased;
        this.reports = reports;
        results = applier.rawResults();
        file = new ResponsesFile(beside.sibling("responses"));
        noted = hasMachines() ? file.read() : null;
    }

    /** Whether the log has any raw state machine. Otherwise nothing needs to be checked or noted. */
    public boolean hasMachines()
    {
        return results.parts.length > 0;
    }

    /** Whether the replay has yet to be compared. The state must then answer no query. */
    public boolean isPending()
    {
        return noted != null;
    }

    /** The last slot that may be applied before the next {@link #check}. A pending check postpones any snapshot. */
    public long applicable(final long decidedThrough)
    {
        if (noted == null)
        {
            return decidedThrough;
        }
        applier.stopAfter(Long.MAX_VALUE);
        return Math.min(decidedThrough, noted.slot());
    }

    /**
     * Call this after a restore, and after entries have been applied.
     *
     * @param storedThrough the last slot that the journal had at startup; {@link Long#MAX_VALUE} while that is unknown.
     * @throws StateMachineFault if the replay differs.
     */
    public void check(final long storedThrough)
    {
        final long slot = applier.appliedThrough();
        if (noted == null || slot < noted.slot() && noted.slot() <= storedThrough || !applier.isStateWhole())
        {
            return;
        }
        // A snapshot may have taken the replay's place, or an operator may have changed the log or skipped a command.
        if (slot == noted.slot() && applier.timeNs() == noted.timeNs() && applier.skippedDigest() == noted.skipped())
        {
            rows().stream().filter(now -> now.base() == results.bases.get(0)).forEach(this::compare);
        }
        noted = null;
    }

    private void compare(final ResponsesFile.Row now)
    {
        final List<ResponsesFile.Row> before = noted.rows().stream().filter(row -> row.key() == now.key()).toList();
        // A state machine with a digest has the hash 0, because its responses may differ on purpose.
        if (now.responses() != 0 && before.stream().anyMatch(
            row -> row.base() == now.base() && row.responses() != 0 && row.responses() != now.responses()))
        {
            throw refusal(now, "has replayed its log with other responses than before the restart",
                "To accept that acknowledged results change");
        }
        // A state machine without a digest has the digest 0.
        if (now.digest() != 0 && before.stream().anyMatch(row -> row.digest() != 0 && row.digest() != now.digest()))
        {
            throw refusal(now, "has another digest after the restart than before it",
                "If only digest() has changed, or to accept another state");
        }
    }

    private StateMachineFault refusal(final ResponsesFile.Row row, final String cause, final String otherwise)
    {
        return new StateMachineFault(digests.lastSequence(), new VersionedPart(row.key(), null) + " " + cause +
            ": its code has changed, or it is not deterministic. Keep the old behavior, and give the new one a " +
            "higher version with Versioned. " + otherwise + ", delete " + file.path(), null);
    }

    /** Notes the results from time to time. Call it after {@link #check}, while no snapshot reads the state. */
    public void work(final long nowNs)
    {
        if ((writtenSlot < 0 || nowNs - writtenNs >= WRITE_INTERVAL_NS) && isWriteDue())
        {
            writtenNs = nowNs;
            write();
        }
    }

    /** Notes the results at a clean stop. */
    public void onClose()
    {
        if (hasMachines() && isWriteDue())
        {
            write();
        }
    }

    /** A majority has other results, so a replay need not repeat this member's. */
    public void onOutvoted()
    {
        try
        {
            if (isWriting)
            {
                isWriting = false;
                Files.deleteIfExists(file.path());
            }
        }
        catch (final IOException ex)
        {
            report(ex);
        }
    }

    /** A log without commands has no results, so its code may still change freely. */
    private boolean isWriteDue()
    {
        return isWriting && noted == null && applier.appliedThrough() != writtenSlot && digests.lastSequence() > 0 &&
            applier.isBetweenEntries() && !isReleased.getAsBoolean();
    }

    private void write()
    {
        writtenSlot = applier.appliedThrough();
        final List<ResponsesFile.Row> rows = rows();
        // The state may have been released while its digests were computed.
        if (isReleased.getAsBoolean())
        {
            return;
        }
        try
        {
            file.write(new ResponsesFile.Note(writtenSlot, applier.timeNs(), applier.skippedDigest(), rows));
        }
        catch (final IOException ex)
        {
            report(ex);
        }
    }

    private List<ResponsesFile.Row> rows()
    {
        final List<ResponsesFile.Row> rows = new ArrayList<>();
        for (final RawResults.Part part : results.parts)
        {
            final long digest = digestOf(part);
            for (int base = 0; base < results.bases.size(); base++)
            {
                rows.add(new ResponsesFile.Row(part.key, digest, results.bases.get(base), part.responsesSince(base)));
            }
        }
        return rows;
    }

    private long digestOf(final RawResults.Part part)
    {
        try
        {
            applier.calls().enter(MachineMethod.DIGEST);
            final long digest = part.machine.digest();
            applier.calls().exit();
            return digest;
        }
        catch (final Throwable ex)
        {
            throw MachineFaults.inMethod("digest", digests.lastSequence(), ex);
        }
    }

    private void report(final IOException failure)
    {
        if (!isFailureReported)
        {
            isFailureReported = true;
            reports.accept(new UncheckedIOException("the responses of the state machine cannot be recorded, so the " +
                "next replay is not checked in full. Check the data directory: " + failure, failure));
        }
    }
}
