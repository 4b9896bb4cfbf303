// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.synod.StateMachineFault;
import io.synod.support.ServiceHistory;
import io.synod.transport.client.MachineMethod;

/**
 * Keeps changed code of a service from changing results that a member has acknowledged; see
 * {@code docs/internals/machine-versions.md}. Only the thread that uses the state machine may call it.
 */
public final class ReplayVerifier
{
    /** A log counts as idle after this time without entries. */
    private static final long IDLE_NS = 200_000_000L;
    /** The shortest time between two writes of the file. */
    private static final long WRITE_INTERVAL_NS = 500_000_000L;

    private static final class Part
    {
        private final VersionedPart versions;
        private final ServiceHistory history;
        /** What the previous process has noted; null if nothing. */
        private final ResultsFile.Line noted;
        private boolean isCompared;
        /** The active version with which this code is known to fit; negative if there is none yet. */
        private int acceptedVersion = -1;
        /** The number of steps whose replay has been verified. */
        private long verifiedSteps;

        private Part(final VersionedPart versions, final ServiceHistory history, final ResultsFile.Line noted)
        {
            this.versions = versions;
            this.history = history;
            this.noted = noted;
            isCompared = noted == null;
        }

        private boolean isOtherBuild()
        {
            return noted != null && (noted.version() != versions.supported() || !noted.code().equals(history.code()));
        }

        /** Whether other code has run the active version, and this code has that same number. */
        private boolean isChangedSilently()
        {
            final int active = versions.active();
            final String before = noted != null && noted.version() == active && noted.active() == active ?
                noted.code() : history.activatedCode();
            return active == versions.supported() && before != null && history.differsFrom(before);
        }
    }

    private final Applier applier;
    private final DigestHistory digests;
    private final ResultsFile file;
    private final Consumer<Throwable> reports;
    private final Part[] parts;
    private long restoredTimeNs = -1;
    private long limit = Long.MAX_VALUE;
    private boolean isPending;
    private boolean isWriting = true;
    private boolean isFailureReported;
    private long seenSlot = -1;
    private long seenNs;
    private long writtenSlot = -1;
    private long writtenNs;
    private boolean isStateWritten;

    public ReplayVerifier(
        final Applier applier, final DigestHistory digests, final ResultsFile file, final Consumer<Throwable> reports)
    {
        this.applier = applier;
        this.digests = digests;
        this.file = file;
        this.reports = reports;
        final List<Part> services = new ArrayList<>();
        for (final VersionedPart part : applier.versions().versioned())
        {
            if (part.history() != null)
            {
                services.add(new Part(part, part.history(),
                    file.read().stream().filter(line -> line.key() == part.key()).findAny().orElse(null)));
            }
        }
        parts = services.toArray(Part[]::new);
    }

    /** Whether the log has any service. Otherwise nothing needs to be checked or noted. */
    public boolean hasServices()
    {
        return parts.length > 0;
    }

    /** Whether changed code has yet to be verified. The state must then reach no client. */
    public boolean isPending()
    {
        return isPending;
    }

    /** The last slot that may be applied before the next {@link #check}. A pending check postpones any snapshot. */
    public long applicable(final long decidedThrough)
    {
        if (isPending)
        {
            applier.stopAfter(Long.MAX_VALUE);
        }
        return Math.min(decidedThrough, limit);
    }

    /**
     * Call this after a restore, and after entries have been applied.
     *
     * @param members       the size of the cluster; 0 until the member participates.
     * @param storedThrough the last slot that the journal had at startup; valid once the member participates.
     * @throws StateMachineFault if the code must not run this log.
     */
    public void check(final int members, final long storedThrough)
    {
        restoredTimeNs = restoredTimeNs < 0 ? applier.timeNs() : restoredTimeNs;
        final long slot = applier.appliedThrough();
        isPending = members == 0;
        limit = isPending ? slot : slot < storedThrough ? storedThrough : Long.MAX_VALUE;
        for (final Part part : parts)
        {
            if (members > 0 && (!part.isCompared || part.acceptedVersion != part.versions.active()))
            {
                check(part, members, storedThrough);
            }
        }
    }

    private void check(final Part part, final int members, final long storedThrough)
    {
        final long slot = applier.appliedThrough();
        final boolean isSilent = part.isChangedSilently();
        final boolean isChanged = isSilent || part.isOtherBuild() && part.acceptedVersion < 0;
        if (isSilent && members > 1)
        {
            throw needsVersion(part);
        }
        if (!part.isCompared && slot < part.noted.slot() && part.noted.slot() <= storedThrough)
        {
            limit = Math.min(limit, part.noted.slot());
            isPending |= isChanged;
            return;
        }
        if (!part.isCompared)
        {
            compare(part, isSilent);
        }
        // In a cluster, the peers check the rest of the replay.
        if (isChanged && members == 1 && slot < storedThrough)
        {
            isPending = true;
            return;
        }
        if (isChanged && members == 1 && part.history.steps() != part.verifiedSteps)
        {
            refuse(part, "has other code than before, and this member cannot prove that it repeats the latest " +
                "results and state. After a crash, start the previous build once, and stop it cleanly");
        }
        part.acceptedVersion = part.versions.active();
        part.history.onAccepted();
    }

    private void compare(final Part part, final boolean needsState)
    {
        part.isCompared = true;
        final ResultsFile.Line noted = part.noted;
        // A snapshot may have taken the replay's place, or the log may have been replaced or shortened.
        if (part.history.steps() == 0 || applier.appliedThrough() != noted.slot() || applier.timeNs() != noted.timeNs())
        {
            return;
        }
        final ResultsFile.Line now = lineOf(part, noted.state() != 0);
        if (now.results() != noted.results() || now.state() != noted.state())
        {
            refuse(part, "has replayed its log with other results, or another state, than before the restart: its " +
                "code or a library has changed, or it is not deterministic. Keep the old behavior while " +
                "context.version() is " + Math.max(1, noted.active()) + ", and give the new one a higher version");
        }
        part.verifiedSteps = noted.state() != 0 || !needsState ? part.history.steps() : 0;
    }

    private void refuse(final Part part, final String cause)
    {
        final long timeNs = part.noted == null ? restoredTimeNs : part.noted.timeNs();
        if (!part.history.acceptsUncheckedReplay(timeNs))
        {
            throw new StateMachineFault(digests.lastSequence(), "the service " + part.history.name() + " " + cause +
                ". To accept that acknowledged results change, add .withUncheckedReplayUntil(Instant.parse(\"" +
                Instant.ofEpochSecond(0, timeNs) + "\")) to Service.of(...)", null);
        }
    }

    private StateMachineFault needsVersion(final Part part)
    {
        final int active = part.versions.active();
        return new StateMachineFault(digests.lastSequence(), "the code of the service " + part.history.name() +
            " has changed, but its version is still " + active + ", so members could compute different results. Add " +
            ".withVersion(" + (active + 1) + ") to Service.of(...), and keep the old behavior while " +
            "context.version() is " + active, null);
    }

    /**
     * Notes the results in the file from time to time. Call it after {@link #check}, while no snapshot reads the state.
     * Only a member that has no peers hashes its idle state for that.
     */
    public void work(final long nowNs, final int members)
    {
        final long slot = applier.appliedThrough();
        if (slot != seenSlot)
        {
            seenSlot = slot;
            seenNs = nowNs;
        }
        final boolean hasState = members == 1 && nowNs - seenNs >= IDLE_NS;
        final boolean isOutdated = slot != writtenSlot || hasState && !isStateWritten;
        if (isOutdated && (writtenSlot < 0 || nowNs - writtenNs >= WRITE_INTERVAL_NS) && mayWrite())
        {
            writtenNs = nowNs;
            write(hasState || writtenSlot < 0 && members == 1);
        }
    }

    /** Notes the results and the state at a clean stop. */
    public void onClose()
    {
        if (mayWrite())
        {
            write(true);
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
                file.delete();
            }
        }
        catch (final IOException ex)
        {
            report(ex);
        }
    }

    /** Code that is refused during its replay must leave the file as it is. */
    private boolean mayWrite()
    {
        return hasServices() && isWriting && !isPending && limit == Long.MAX_VALUE && applier.isBetweenEntries();
    }

    private void write(final boolean hasState)
    {
        writtenSlot = applier.appliedThrough();
        isStateWritten = hasState;
        try
        {
            file.write(List.of(parts).stream().map(part -> lineOf(part, hasState)).toList());
        }
        catch (final IOException ex)
        {
            report(ex);
        }
    }

    private ResultsFile.Line lineOf(final Part part, final boolean hasState)
    {
        applier.calls().enter(MachineMethod.DIGEST);
        final ResultsFile.Line line = new ResultsFile.Line(part.versions.key(), applier.appliedThrough(),
            applier.timeNs(), part.versions.supported(), part.versions.active(), part.history.results(),
            hasState ? part.history.state() : 0, part.history.code());
        applier.calls().exit();
        return line;
    }

    private void report(final IOException failure)
    {
        if (!isFailureReported)
        {
            isFailureReported = true;
            reports.accept(new UncheckedIOException("the results of the services cannot be recorded, so changed " +
                "code may be refused after a restart. Check the data directory: " + failure, failure));
        }
    }
}
