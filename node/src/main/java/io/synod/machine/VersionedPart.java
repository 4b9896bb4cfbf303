// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.agrona.DirectBuffer;

import io.synod.StateMachineFault;
import io.synod.Versioned;
import io.synod.protocol.ConfigException;
import io.synod.protocol.VersionDescriptor;
import io.synod.support.ServiceBuild;
import io.synod.support.ServiceHistory;
import io.synod.support.ServiceState;
import io.synod.support.upgrade.PreviousSchemas;
import io.synod.transport.client.MachineMethod;

/** One state machine of a log, with the version that its code supports and the active one. Any thread may read it. */
public final class VersionedPart
{
    /**
     * One form of the supported version.
     *
     * @param activation the body of the entry that activates it; null for version 0.
     * @param hash       what members compare before the activation.
     */
    public record Definition(DirectBuffer activation, long hash)
    {
    }

    private static final long HASH_BASIS = 0xcbf29ce484222325L;
    private static final long HASH_PRIME = 0x100000001b3L;

    private final long key;

    /** Null if the state machine does not implement {@link Versioned}. */
    private final Versioned code;
    private final int supported;
    private final Definition current;
    private final Definition previous;
    private final long statusHash;
    private final long detailHash;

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
        final byte[] remarks = build == null ? new byte[0] : build.remarks();
        // The remarks identify the code, and a member with other code would stop at the activation.
        current = new Definition(activationOf(concat(schema, remarks)), hashOf(concat(schema, remarks)));
        final PreviousSchemas old = build == null ? PreviousSchemas.of(schema) : build.previous();
        previous = new Definition(activationOf(concat(old.activated(), remarks)), hashOf(old.activated()));
        statusHash = hashOf(old.status());
        detailHash = hashOf(old.detail());
        stored = build == null ? 0 : 1;
    }

    private DirectBuffer activationOf(final byte[] schema)
    {
        return supported == 0 ? null : VersionDescriptor.encode(key, supported, schema);
    }

    private static byte[] concat(final byte[] schema, final byte[] remarks)
    {
        return ByteBuffer.allocate(schema.length + remarks.length).put(schema).put(remarks).array();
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

    public Definition current()
    {
        return current;
    }

    /** The form that a member of release 1.1.0 has for the same code. */
    public Definition previous()
    {
        return previous;
    }

    /** See {@link PreviousSchemas#status}. */
    public long statusHash()
    {
        return statusHash;
    }

    /** See {@link PreviousSchemas#detail}. */
    public long detailHash()
    {
        return detailHash;
    }

    /** The hash of the {@link #current} form; 0 unless the state machine is a service. */
    public long serviceHash()
    {
        return build == null ? 0 : current.hash();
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
        return current.activation();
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
