// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.support.Causes;
import io.synod.support.NamedPart;

/**
 * Switches the versions of a state machine, or of each of its parts; see {@code docs/internals/machine-versions.md}.
 * Only the thread that uses the state machine may activate or restore.
 */
public final class MachineVersions
{
    private final Map<Long, VersionedPart> byKey = new TreeMap<>();
    private final List<VersionedPart> versioned;
    /** Null if the activations of unknown parts are ignored, as in a replay for a tool. */
    private List<NamedPart> namedParts;
    private volatile boolean mayWaitForSnapshot;
    private volatile boolean isWaitingForSnapshot;

    /** Throws {@link ConfigException} if a version is out of range. */
    public MachineVersions(final ReplicatedStateMachine machine)
    {
        machine.versionParts((code, key) -> byKey.put(key, new VersionedPart(key, code)));
        versioned = byKey.values().stream().filter(part -> part.supported() > 0).toList();
    }

    /** The parts whose code has a version above 0, in the order of their keys. */
    public List<VersionedPart> versioned()
    {
        return versioned;
    }

    /** The length of the longest entry body that an activation needs. */
    public int longestActivation()
    {
        return versioned.stream().mapToInt(part -> part.activation().capacity()).max().orElse(0);
    }

    /**
     * Activates a version, unless this member lacks the part, or that version or a later one is active already.
     *
     * @param sequence the last command before the activation.
     * @throws StateMachineFault if the part's code is too old or throws, or as {@link #refuseOthersThan} says.
     */
    public void activate(final long key, final int version, final byte[] schema, final long timeNs, final long sequence)
    {
        final VersionedPart part = byKey.get(key);
        if (part == null)
        {
            refuseIfLeftOut(new VersionedPart(key, null).name(), sequence);
            return;
        }
        if (version <= part.active())
        {
            return;
        }
        part.require(version, "the log after command " + sequence, sequence);
        try
        {
            part.upgrade(version, schema, timeNs);
        }
        catch (final OutOfMemoryError ex)
        {
            throw ex;
        }
        catch (final Throwable ex)
        {
            // A service that rejects its build names the remedy itself.
            final String remedy = Causes.reasonOf(ex) == Reason.INVALID_CONFIG ? "" :
                " That version cannot be rolled back: correct its code, keep its number, and restart the member.";
            throw new StateMachineFault(sequence, "this code fails where the log activates version " + version +
                " of " + part + ", after command " + sequence + "." + remedy + " It threw " + ex, ex);
        }
    }

    /**
     * Makes {@link #activate} throw for a named state machine that is not among these. All members ran it when its
     * version was activated, and it has had state since then.
     */
    public void refuseOthersThan(final List<NamedPart> parts)
    {
        namedParts = parts;
    }

    /** The unnamed state machine has an empty name, and a nested one has a number that is longer than any name. */
    private void refuseIfLeftOut(final String name, final long sequence)
    {
        if (namedParts != null && !name.isEmpty() && name.length() <= Long.BYTES &&
            namedParts.stream().noneMatch(part -> part.name().equals(name)))
        {
            throw new StateMachineFault(sequence, NamedPart.describeMissing(name), null);
        }
    }

    /** Sets whether a peer's snapshot may replace the part of the log whose code has been deleted. */
    public void mayWaitForSnapshot(final boolean mayWait)
    {
        mayWaitForSnapshot = mayWait;
    }

    /** Whether the applier must wait for a snapshot, instead of failing at this activation. */
    public boolean checkWaitsAt(final long key, final int version)
    {
        final VersionedPart part = byKey.get(key);
        isWaitingForSnapshot = part != null && version > part.active() && part.isCodeDeleted(version);
        return isWaitingForSnapshot();
    }

    /** Whether the log ahead may activate a version whose code has been deleted. It does not allocate. */
    public boolean mayMeetDeletedCode()
    {
        boolean mayMeet = false;
        for (int i = 0; i < versioned.size(); i++)
        {
            mayMeet |= versioned.get(i).isCodeDeleted(versioned.get(i).active() + 1);
        }
        return mayMeet;
    }

    public boolean isWaitingForSnapshot()
    {
        return isWaitingForSnapshot && mayWaitForSnapshot;
    }

    /** Whether a snapshot may need the code of a service's earlier version. It does not allocate. */
    public boolean needsOlderCode()
    {
        boolean needs = false;
        for (int i = 0; i < versioned.size(); i++)
        {
            final VersionedPart part = versioned.get(i);
            needs |= part.stored() > 0 && part.stored() < part.active();
        }
        return needs;
    }

    /** Reads the versions at the start of the state machine's section of this member's oldest snapshot. */
    public void onOldestSnapshot(final InputStream section) throws IOException
    {
        final Map<Long, Integer> stored =
            ApplierState.read(new DataInputStream(new BufferedInputStream(section))).versions();
        versioned.forEach(part -> part.onOldestSnapshot(stored.getOrDefault(part.key(), 0)));
    }

    /** The active versions above 0, by key. */
    public Map<Long, Integer> active()
    {
        final Map<Long, Integer> active = new TreeMap<>();
        versioned.stream().filter(part -> part.active() > 0).forEach(part -> active.put(part.key(), part.active()));
        return active;
    }

    /** Throws {@link StateMachineFault} if a part's code is older than a snapshot's {@link #active} versions. */
    public void checkSnapshot(final Map<Long, Integer> active, final long sequence)
    {
        byKey.forEach(
            (key, part) -> part.require(active.getOrDefault(key, 0), "the snapshot at command " + sequence, sequence));
    }

    /** Switches to the {@link #active} versions of a snapshot. Call this before the state machine restores it. */
    public void restore(final Map<Long, Integer> active)
    {
        isWaitingForSnapshot = false;
        byKey.forEach((key, part) -> part.restore(active.getOrDefault(key, 0)));
    }
}
