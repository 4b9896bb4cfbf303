// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;

import io.synod.simulator.application.SimProcess;
import io.synod.support.Causes;

/** A failure found by a run. It is an Error, so that code which catches a state machine's exceptions lets it pass. */
final class Failure extends Error
{
    private static final long serialVersionUID = 1L;
    /** Packages whose stack frames are skipped when locating a failure in the program. */
    private static final List<String> HELPERS = List.of("java.", "jdk.", "org.junit.", "org.opentest4j.",
        "org.assertj.", "org.hamcrest.", "io.synod.simulator.", "io.synod.client.", "io.synod.transport.");
    /** The class that calls all program code. Stack frames below it belong to the simulator. */
    private static final String CALLER = SimProcess.class.getName();

    /** The start of the message. It identifies the kind of failure, and contains no details of the run. */
    private final String what;

    Failure(final String what, final String details, final Throwable cause)
    {
        super(what + details, cause, false, false);
        this.what = what;
    }

    Failure at(final String where)
    {
        return new Failure(what, getMessage().substring(what.length()) + where, getCause());
    }

    boolean isSame(final Failure other)
    {
        return other != null && what.equals(other.what);
    }

    /**
     * Wraps a program's exception. Exceptions from different source lines count as different failures, because a
     * program may have many checks.
     */
    static Failure ofProgram(final Throwable thrown)
    {
        final Throwable reason = Causes.unwrap(thrown);
        return new Failure("a program has failed: " + reason.getClass().getSimpleName() + placeOf(reason),
            reason.getMessage() == null ? "" : ": " + reason.getMessage(), reason);
    }

    private static String placeOf(final Throwable thrown)
    {
        for (final StackTraceElement element : thrown.getStackTrace())
        {
            if (element.getClassName().startsWith(CALLER))
            {
                return "";
            }
            if (HELPERS.stream().noneMatch(element.getClassName()::startsWith))
            {
                return " at " + element.getFileName() + ":" + element.getLineNumber();
            }
        }
        return "";
    }
}
