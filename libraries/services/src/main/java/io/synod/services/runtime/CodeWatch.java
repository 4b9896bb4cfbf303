// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.time.Instant;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import io.synod.services.json.Schema;
import io.synod.services.state.CodeHash;
import io.synod.support.ServiceHistory;

/** Identifies a service's code and what it has computed, so that its member can refuse code that changes the past. */
final class CodeWatch implements ServiceHistory
{
    /** In an activation and in snapshots: the oldest version that the activating code could run, and its hash. */
    static final String ELEMENT = Schema.SINCE_FORMAT_2 + "code";

    /** Null unless the application accepts an unchecked replay. */
    Instant uncheckedUntil;

    private final ServiceCode code;
    private final ReplicatedContext context;
    private final LongSupplier results;
    private final LongSupplier state;

    CodeWatch(
        final ServiceCode code, final ReplicatedContext context, final LongSupplier results, final LongSupplier state)
    {
        this.context = context;
        this.code = code;
        this.results = results;
        this.state = state;
    }

    /** Returns the line that an activation adds to its schema. */
    byte[] remark()
    {
        return new Schema(new TreeMap<>()).with(ELEMENT, code()).toBytes();
    }

    /** Call this after each activation and restore. */
    void onActive(final int active)
    {
        if (active == code.version && context.activatedCode != null && !hasSameOldest(context.activatedCode))
        {
            // Deleting the code of older versions needs no new version. Later builds are compared with this one.
            context.activatedCode = code();
        }
    }

    private boolean hasSameOldest(final String other)
    {
        return other.startsWith(code.oldestRunnable() + " ");
    }

    @Override
    public String name()
    {
        return code.type.service.type.getSimpleName();
    }

    @Override
    public String code()
    {
        return code.oldestRunnable() + " " + CodeHash.of(code.implementation());
    }

    @Override
    public String activatedCode()
    {
        return context.activatedCode;
    }

    @Override
    public void onAccepted()
    {
        if (context.version == code.version && context.activatedCode != null)
        {
            context.activatedCode = code();
        }
    }

    @Override
    public boolean differsFrom(final String other)
    {
        return hasSameOldest(other) && !other.equals(code());
    }

    @Override
    public long steps()
    {
        return context.steps;
    }

    @Override
    public long results()
    {
        return results.getAsLong();
    }

    @Override
    public long state()
    {
        return state.getAsLong();
    }

    @Override
    public boolean acceptsUncheckedReplay(final long timeNs)
    {
        return uncheckedUntil != null && !Instant.ofEpochSecond(0, timeNs).isAfter(uncheckedUntil);
    }
}
