// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.List;

import io.synod.services.state.Constants;

/** Warns of static fields that have changed since a service started. Only its author knows if they are harmless. */
final class StaticWatch
{
    private static final System.Logger LOG = System.getLogger(Service.class.getName());

    private final String service;
    private final Constants constants;
    private final Constants.Baseline atStart;
    /** Null unless a change stops the member. */
    private final Constants.Baseline strict;
    private volatile String note = "";

    StaticWatch(final ServiceClass type, final boolean isStrict)
    {
        service = type.service.type.getSimpleName();
        constants = type.stored.constants;
        atStart = constants.baseline();
        strict = isStrict ? constants.strictBaseline() : null;
    }

    void check()
    {
        final List<String> changes = atStart.changes();
        for (final String change : changes)
        {
            if (constants.markReported(change))
            {
                LOG.log(System.Logger.Level.WARNING, warningOf(change));
            }
        }
        if (!changes.isEmpty())
        {
            note = warningOf(String.join(" and ", changes));
        }
    }

    /** In the strict mode, throws if a static field has changed. */
    void requireUnchanged()
    {
        final List<String> changes = strict == null ? List.of() : strict.changes();
        if (!changes.isEmpty())
        {
            throw new IllegalStateException("in the service " + service + ", " + String.join(" and ", changes) +
                " changed after startup, which withStrictStaticFields forbids: move it into the state, or declare " +
                "it transient if no command depends on it");
        }
    }

    /** Empty if no check has found a change. */
    String note()
    {
        return note;
    }

    private String warningOf(final String fields)
    {
        return "In the service " + service + ", " + fields + " changed after startup. Snapshots omit such a field. " +
            "If a command depends on it, a restarted member diverges: move it into the state. Otherwise, declare it " +
            "transient to turn off this warning.";
    }
}
