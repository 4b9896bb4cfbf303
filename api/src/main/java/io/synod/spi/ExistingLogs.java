// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.util.List;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;

/** The rule for everything that is created unless it exists: what exists must have the options that were asked for. */
public final class ExistingLogs
{
    private ExistingLogs()
    {
    }

    /** Returns the log, or throws {@link Reason#LOG_EXISTS} if it lacks one of the wanted options. */
    public static LogInfo require(final LogOptions wanted, final LogInfo log)
    {
        refuse("the log '" + log.name() + "'", wanted.unmetBy(log.options()), "synod log alter");
        return log;
    }

    /** Throws {@link Reason#LOG_EXISTS} unless {@code unmet}, from {@link LogOptions#unmetBy}, is empty. */
    public static void refuse(final String existing, final List<String> unmet, final String command)
    {
        if (!unmet.isEmpty())
        {
            throw new SynodException(Reason.LOG_EXISTS, existing + " exists with other options: " +
                String.join("; ", unmet) + ". Leave those options out to use it as it is, change it with '" + command +
                "', or choose another name");
        }
    }
}
