// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;

import io.synod.StateMachineFault;
import io.synod.Versioned;
import io.synod.protocol.ConfigException;
import io.synod.protocol.VersionDescriptor;
import io.synod.support.ServiceBuild;
import io.synod.support.ServiceHistory;
import io.synod.support.ServiceState;
import io.synod.transport.client.MachineMethod;

/** One state machine of a log, with the version that its code supports and the active one. Any thread may read it. */
public final class VersionedPart
{
    /** The peer schemas of the releases 0.3.0, 1.0.0 and 2.0.0. Each release derives another schema from a service. */
    public static final int BASE_LEVEL = 5;
    public static final int FORMAT_2_LEVEL = 6;
    public static final int NEWEST_LEVEL = 8;

    private static final long HASH_BASIS = 0xcbf29ce484222325L;
    private static final long HASH_PRIME = 0x100000001b3L;

    private final long key;

    /** Null if the state machine does not implement {@link Versioned}. */
    private final Versioned code;
    private final int supported;
    /** For each level, from {@link #BASE_LEVEL} on. */
    private final List<DirectBuffer> activations;
    private final long[] hashes;

    /** Null unless the state machine is a service. */
    private final ServiceBuild build;
    private final ServiceState state;
    private volatile int active;
    private volatile int stored;

    VersionedPart(final long key, final Versioned code)
    {
        this.key = key;
        this.code = code;
        supported = code == null ? 0 : code.version();
        if (supported < 0 || supported > Versioned.MAX_VERSION)
        {
            throw new ConfigException(
                this + " has version " + supported + ": version() must return 0 to " + Versioned.MAX_VERSION);
        }
        final byte[] schema = supported == 0 ? new byte[0] : code.schema().clone();
        build = supported == 0 ? null : code.serviceBuild();
        state = supported == 0 ? null : code.serviceState();
        final ServiceBuild forms =
            build == null ? new ServiceBuild(schema, schema, schema, new byte[0], 0, null) : build;
        final byte[] newest = withRemarks(schema, forms);
        activations = supported == 0 ? List.of() :
            Stream.of(forms.baseSchema(), forms.schemaOf100(), withRemarks(forms.schemaOf110(), forms), newest)
                .map(each -> VersionDescriptor.encode(key, supported, each)).toList();
        // The remarks identify the code, and a member with other code would stop at the activation.
        hashes = Stream.of(forms.baseSchema(), forms.schemaOf100(), forms.schemaOf110(), newest)
            .mapToLong(VersionedPart::hashOf).toArray();
        stored = build == null ? 0 : 1;
    }

    private static byte[] withRemarks(final byte[] schema, final ServiceBuild build)
    {
        return ByteBuffer.allocate(schema.length + build.remarks().length).put(schema).put(build.remarks()).array();
    }

    private static int indexOf(final int level)
    {
        return Math.max(BASE_LEVEL, Math.min(level, NEWEST_LEVEL)) - BASE_LEVEL;
    }

    private static long hashOf(final byte[] schema)
    {
        long hash = HASH_BASIS;
        for (final byte next : schema)
        {
            hash = (hash ^ (next & 0xff)) * HASH_PRIME;
        }
        return hash;
    }

    public long key()
    {
        return key;
    }

    /** The name within a {@code StateMachines}; empty for the unnamed state machine, and a number for a nested one. */
    public String name()
    {
        final String text = new String(ByteBuffer.allocate(Long.BYTES).putLong(key).array(), StandardCharsets.US_ASCII)
            .replaceFirst("\0+$", "");
        return text.matches("[!-~]*") ? text : "0x" + Long.toHexString(key);
    }

    /** The newest version that this member's code supports. */
    public int supported()
    {
        return supported;
    }

    public int active()
    {
        return active;
    }

    /** The hash that a member with this peer schema computes for the same code. */
    public long schemaHash(final int level)
    {
        return hashes[indexOf(level)];
    }

    /** The hash in a member's status, which releases since 1.0.0 can compare. */
    public long schemaHash()
    {
        return schemaHash(FORMAT_2_LEVEL);
    }

    /** The hash that members of all releases can compare. */
    public long baseSchemaHash()
    {
        return schemaHash(BASE_LEVEL);
    }

    /** Whether a member with an older peer schema could not run the activation for this one. */
    public boolean isNewIn(final int level)
    {
        return !activation(level).equals(activation(level - 1));
    }

    /** No snapshot of this member needs an older version than this one; 0 unless the state machine is a service. */
    public int stored()
    {
        return stored;
    }

    void onOldestSnapshot(final int version)
    {
        stored = build == null ? 0 : Math.max(1, version);
    }

    /** Null unless the state machine is a service. */
    ServiceHistory history()
    {
        return state == null ? null : state.history();
    }

    boolean isCodeDeleted(final int version)
    {
        return build != null && version < build.oldestVersion();
    }

    public boolean isPending()
    {
        return supported > active;
    }

    /** Whether the activation of the supported version would migrate a service's state, if it has one. */
    public boolean isMigrationPending()
    {
        return isPending() && state != null && state.migratedVersion() >= Math.max(1, active);
    }

    /** See {@link ServiceState#tryMigration}. Only for the thread that uses the state machine, between two entries. */
    public String tryMigration(final Applier applier)
    {
        applier.calls().enter(MachineMethod.ON_UPGRADE);
        final String failure = isMigrationPending() ? state.tryMigration(applier.timeNs()) : null;
        applier.calls().exit();
        return failure;
    }

    /** Returns the body of the entry that activates the supported version. */
    public DirectBuffer activation()
    {
        return activation(NEWEST_LEVEL);
    }

    /** As {@link #activation()}, in a form that members with this peer schema can run. */
    public DirectBuffer activation(final int level)
    {
        return activations.get(indexOf(level));
    }

    /** Throws unless this member's code supports a version. {@code source} names what has that version. */
    void require(final int version, final String source, final long sequence)
    {
        if (version > supported)
        {
            throw new StateMachineFault(sequence, source + " needs version " + version + " of " + this + ", but " +
                (code == null ? "this code does not implement Versioned" : "this code supports up to " + supported) +
                ": deploy code with version " + version + " or later, and restart the member. An active version " +
                "cannot be rolled back", null);
        }
    }

    void upgrade(final int version, final byte[] activatedSchema, final long timeNs)
    {
        code.onActivation(version, activatedSchema, timeNs);
        for (int next = active + 1; next <= version; next++)
        {
            code.onVersion(next);
            code.onUpgrade(next);
        }
        active = version;
    }

    void restore(final int version)
    {
        if (code != null)
        {
            code.onVersion(version);
        }
        active = version;
    }

    @Override
    public String toString()
    {
        return key == 0 ? "the state machine" : "the state machine '" + name() + "'";
    }
}
