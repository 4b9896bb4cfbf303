// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Versioned;
import io.synod.oldformats.OldSnapshots;

/**
 * The {@link Applier}'s own state at a slot. A snapshot begins with this state, followed by the state machine's data.
 * <p>
 * The layout is: two ints for format and version, the five longs, the number of timers, each timer's id and deadline,
 * the length of the answers, the answers, the number of state machines with an active version, and the key and the
 * version of each. All but the answers are big-endian. Earlier versions are shorter: see {@link OldSnapshots}.
 *
 * @param appliedThrough the last applied slot.
 * @param timeNs         the replicated time of that slot.
 * @param machineDigest  the machine's digest after the last command that it applied.
 * @param skippedDigest  the digest of all skipped commands and timers.
 * @param timers the pending timers, from {@link ReplicatedTimers#copy}.
 * @param answers the cached replies, from {@link AnswerCache#copy}; empty for none.
 * @param versions the active versions, from {@link MachineVersions#active}.
 */
record ApplierState(
    long appliedThrough,
    long lastSequence,
    long timeNs,
    long machineDigest,
    long skippedDigest,
    LongArrayList timers,
    Map<Long, Integer> versions,
    DirectBuffer answers)
{
    private static final int FORMAT = 0x53594e53;
    private static final int VERSION = 4;

    void write(final DataOutputStream out) throws IOException
    {
        out.writeInt(FORMAT);
        out.writeInt(VERSION);
        out.writeLong(appliedThrough);
        out.writeLong(lastSequence);
        out.writeLong(timeNs);
        out.writeLong(machineDigest);
        out.writeLong(skippedDigest);
        out.writeInt(timers.size() / 2);
        for (int i = 0; i < timers.size(); i++)
        {
            out.writeLong(timers.getLong(i));
        }
        out.writeInt(answers.capacity());
        out.write(answers.byteArray(), answers.wrapAdjustment(), answers.capacity());
        out.writeInt(versions.size());
        for (final Map.Entry<Long, Integer> active : versions.entrySet())
        {
            out.writeLong(active.getKey());
            out.writeInt(active.getValue());
        }
    }

    static ApplierState read(final DataInputStream in) throws IOException
    {
        try
        {
            return readWhole(in);
        }
        catch (final EOFException ex)
        {
            throw new IOException(
                "the snapshot is truncated before the state machine's data: use another snapshot", ex);
        }
    }

    private static ApplierState readWhole(final DataInputStream in) throws IOException
    {
        final int format = in.readInt();
        if (format != FORMAT)
        {
            throw new IOException("a snapshot must start with " + Integer.toHexString(FORMAT) +
                ", but this one starts with " + Integer.toHexString(format) + ": use another snapshot");
        }
        final int version = in.readInt();
        if (version < 1 || version > VERSION)
        {
            throw new IOException("the snapshot has version " + version + ", and this release of Synod reads up to " +
                VERSION + ": use the release that wrote it, or another snapshot");
        }
        final long appliedThrough = in.readLong();
        final long lastSequence = in.readLong();
        final long timeNs = in.readLong();
        final long machineDigest = in.readLong();
        final long skippedDigest = in.readLong();
        final int timerCount = in.readInt();
        if (appliedThrough < 0 || lastSequence < 0 || timerCount < 0)
        {
            throw new IOException("the snapshot names slot " + appliedThrough + ", command " + lastSequence + " and " +
                timerCount + " timers, which must be 0 or more: use another snapshot");
        }
        final LongArrayList timers = new LongArrayList();
        for (long i = 0; i < 2L * timerCount; i++)
        {
            timers.addLong(in.readLong());
        }
        final DirectBuffer answers =
            OldSnapshots.lacksAnswers(version) ? new UnsafeBuffer(new byte[0]) : AnswerCache.read(in);
        return new ApplierState(appliedThrough, lastSequence, timeNs, machineDigest, skippedDigest, timers,
            OldSnapshots.lacksActiveVersions(version) ? Map.of() : readVersions(in), answers);
    }

    private static Map<Long, Integer> readVersions(final DataInputStream in) throws IOException
    {
        final Map<Long, Integer> versions = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--)
        {
            final long key = in.readLong();
            final int version = in.readInt();
            if (version < 1 || version > Versioned.MAX_VERSION || versions.put(key, version) != null)
            {
                throw new IOException("the versions in the snapshot are malformed: use another snapshot");
            }
        }
        return versions;
    }
}
