// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.function.LongConsumer;

import io.synod.support.ServiceBuild;
import io.synod.support.ServiceState;

/** The versions of a state machine that runs inside another one, which acts before and after each activation. */
final class WrappedVersions implements Versioned
{
    private final Versioned inner;
    private final LongConsumer before;
    private final Runnable after;
    private int activated;

    WrappedVersions(final Versioned inner, final LongConsumer before, final Runnable after)
    {
        this.inner = inner;
        this.before = before;
        this.after = after;
    }

    @Override
    public int version()
    {
        return inner.version();
    }

    @Override
    public byte[] schema()
    {
        return inner.schema();
    }

    @Override
    public ServiceBuild serviceBuild()
    {
        return inner.serviceBuild();
    }

    @Override
    public void onActivation(final int version, final byte[] schema, final long timeNs)
    {
        activated = version;
        before.accept(timeNs);
        inner.onActivation(version, schema, timeNs);
    }

    @Override
    public void onVersion(final int version)
    {
        inner.onVersion(version);
    }

    @Override
    public void onUpgrade(final int version)
    {
        inner.onUpgrade(version);
        if (version == activated)
        {
            after.run();
        }
    }

    @Override
    public ServiceState serviceState()
    {
        return inner.serviceState();
    }
}
