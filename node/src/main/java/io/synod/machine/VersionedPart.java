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

/** One state machine of a log, with the version that its code supports and the active one. Any thread may read it. */
public final class VersionedPart
{
    private static final long HASH_BASIS = 0xcbf29ce484222325L;
    private static final long HASH_PRIME = 0x100000001b3L;

    private final long key;

    /** Null if the state machine does not implement {@link Versioned}. */
    private final Versioned code;
    private final int supported;
    private final byte[] schema;
    private final long schemaHash;
    private final long baseSchemaHash;

    /** Null unless the state machine is a service. */
    private final ServiceBuild build;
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
        schema = supported == 0 ? new byte[0] : code.schema().clone();
        build = supported == 0 ? null : code.serviceBuild();
        schemaHash = hashOf(schema);
        baseSchemaHash = hashOf(baseSchema());
        stored = build == null ? 0 : 1;
    }

    private byte[] baseSchema()
    {
        return build == null ? schema : build.baseSchema();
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

    public long schemaHash()
    {
        return schemaHash;
    }

    /** The hash that release 0.3.0 computes for the same code. */
    public long baseSchemaHash()
    {
        return baseSchemaHash;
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

    boolean isCodeDeleted(final int version)
    {
        return build != null && version < build.oldestVersion();
    }

    public boolean isPending()
    {
        return supported > active;
    }

    /** Returns the body of the entry that activates the supported version. */
    public DirectBuffer activation()
    {
        return VersionDescriptor.encode(key, supported, schema);
    }

    /** As {@link #activation}, in a form that release 0.3.0 can run. */
    public DirectBuffer baseActivation()
    {
        return VersionDescriptor.encode(key, supported, baseSchema());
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
