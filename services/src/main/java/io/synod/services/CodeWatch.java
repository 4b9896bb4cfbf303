// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.TreeMap;

import io.synod.services.json.Schema;
import io.synod.services.state.CodeHash;

/**
 * Warns if a service runs other code than the one that has activated its version. Only its author knows whether that
 * changes its behavior.
 */
final class CodeWatch
{
    /** In an activation and in snapshots: the oldest version that the activating code could run, and its hash. */
    static final String ELEMENT = Schema.SINCE_FORMAT_2 + "code";

    private static final System.Logger LOG = System.getLogger(Service.class.getName());

    private final ServiceCode code;
    private final ReplicatedContext context;
    private String note = "";

    CodeWatch(final ServiceCode code, final ReplicatedContext context)
    {
        this.context = context;
        this.code = code;
    }

    /** Returns the line that an activation adds to its schema. */
    byte[] remark()
    {
        return new Schema(new TreeMap<>()).with(ELEMENT, description()).toBytes();
    }

    private String description()
    {
        return oldest() + CodeHash.of(code.implementation());
    }

    private String oldest()
    {
        return code.oldestRunnable() + " ";
    }

    /** Call this after each activation and restore. */
    void check(final int active)
    {
        final String recorded = context.activatedCode;
        if (active != code.version || recorded == null)
        {
            return;
        }
        if (!recorded.startsWith(oldest()))
        {
            // Deleting the code of older versions needs no new version. Later builds are compared with this one.
            context.activatedCode = description();
        }
        else if (note.isEmpty() && !recorded.equals(description()))
        {
            note = "The code of the service " + code.type.service.type.getSimpleName() + " has changed, but its " +
                "version is still " + active + ". If it behaves differently, members diverge: roll back, and make " +
                "the change depend on a new version. Otherwise, withVersion(" + (active + 1) + ") ends this warning.";
            LOG.log(System.Logger.Level.WARNING, note);
        }
    }

    /** Empty if no check has found a change. */
    String note()
    {
        return note;
    }
}
