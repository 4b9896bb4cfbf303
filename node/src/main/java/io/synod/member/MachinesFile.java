// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import io.synod.ReplicatedStateMachine;
import io.synod.journal.StorageFault;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.ChecksummedText;
import io.synod.protocol.ConfigException;
import io.synod.retention.SnapshotSections;
import io.synod.snapshot.SnapshotStore;
import io.synod.support.NamedPart;

/**
 * The file that lists the state machines that have state in a log, one per line, so that code without one of them does
 * not start. The log alone cannot show that: a command for an unknown name may be a client's mistake. Only the thread
 * that uses the state machine calls its methods.
 */
final class MachinesFile
{
    private static final String NAME = "machines";
    /** The line of the unnamed state machine. No name is that long. */
    private static final String UNNAMED = "(unnamed)";
    private static final long RETRY_NS = 1_000_000_000L;

    private final MemberConfig config;
    private final Consumer<Throwable> reports;
    private final Path path;
    private final Set<String> listed;
    /** The named state machines that this code runs, and that are not listed yet. */
    private final List<NamedPart> unlisted = new ArrayList<>();
    private boolean isUnnamedUnlisted;
    private boolean isWritten = true;
    private boolean hasFailed;
    private long failedNs;

    /**
     * Reads the file. {@code machine} is null if the member has none.
     *
     * @throws ConfigException if a state machine that has state is left out.
     */
    MachinesFile(
        final MemberConfig config,
        final ReplicatedStateMachine machine,
        final SnapshotStore snapshots,
        final Consumer<Throwable> reports)
    {
        this.config = config;
        this.reports = reports;
        path = config.directory().resolve(NAME);
        listed = read();
        if (machine != null)
        {
            check(machine);
        }
        else if (!config.isNamed() && !config.start().dropsStateMachine() &&
            (!listed.isEmpty() || SnapshotSections.anyHasMachine(snapshots)))
        {
            throw new ConfigException("dataDirectory: " + config.directory() + " has the state of a state machine, " +
                "but this member runs none. Pass it to stateMachine, or give 'synod node' the option that ran it, " +
                "such as --etcd. To give up that state instead, set dropStateMachine=true");
        }
    }

    private Set<String> read()
    {
        try
        {
            if (!Files.exists(path))
            {
                return new TreeSet<>();
            }
            final List<String> lines = Files.readAllLines(path, StandardCharsets.ISO_8859_1);
            if (!ChecksummedText.isSealed(lines))
            {
                throw new IOException("its checksum is wrong");
            }
            return new TreeSet<>(lines.subList(0, lines.size() - 1));
        }
        catch (final IOException ex)
        {
            throw new StorageFault(path.toString(), StorageFault.NO_POSITION,
                "it cannot be read: check that this code runs all state machines of the log, and delete the file", ex);
        }
    }

    private void check(final ReplicatedStateMachine machine)
    {
        final Set<String> missing = new TreeSet<>(listed);
        for (final NamedPart part : machine.namedParts())
        {
            if (!missing.remove(part.name()) && !part.isRemoved())
            {
                unlisted.add(part);
            }
        }
        // The catalog already records that a named log has a state machine, and thousands of logs would each fsync.
        machine.versionParts(
            (code, key) -> isUnnamedUnlisted |= key == 0 && !missing.remove(UNNAMED) && !config.isNamed());
        if (missing.remove(UNNAMED))
        {
            throw new ConfigException("dataDirectory: " + config.directory() + " has the state of a state machine " +
                "without a name, but this code runs only named ones. Run it too, as the main one. If you have " +
                "only removed a wrapper around the named ones, or want to give up that state, delete " + path);
        }
        if (!missing.isEmpty())
        {
            throw new ConfigException(NamedPart.describeMissing(missing.iterator().next()) +
                (machine.namedParts().isEmpty() ? ". If you have only put a wrapper around it, delete " + path : ""));
        }
    }

    /** Lists the state machines that have got their first state. It does no I/O, and allocates nothing otherwise. */
    void onApplied(final long lastSequence)
    {
        if (isUnnamedUnlisted && lastSequence > 0)
        {
            isUnnamedUnlisted = false;
            isWritten &= !listed.add(UNNAMED);
        }
        for (int i = unlisted.size() - 1; i >= 0; i--)
        {
            if (unlisted.get(i).isUsed())
            {
                isWritten &= !listed.add(unlisted.remove(i).name());
            }
        }
    }

    boolean isWriteDue()
    {
        return !isWritten && (!hasFailed || config.environment().nanoTime() - failedNs >= RETRY_NS);
    }

    /** A full disk must not stop the member, which may have to apply commands before it can truncate its log. */
    void write()
    {
        try
        {
            ChecksummedText.store(config.directory(), NAME, new StringBuilder(String.join("\n", listed)).append('\n'));
            isWritten = true;
        }
        catch (final IOException ex)
        {
            if (!hasFailed)
            {
                reports.accept(new IOException(path + " cannot be written; the member tries again: " + ex, ex));
            }
            hasFailed = true;
            failedNs = config.environment().nanoTime();
        }
    }
}
