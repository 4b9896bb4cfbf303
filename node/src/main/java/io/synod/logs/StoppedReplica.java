// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.regex.Pattern;

import io.synod.support.Causes;

/** Describes why a replica of a named log has stopped. */
final class StoppedReplica
{
    /** The advice that ends a journal's messages. It is meant for the main log, which is not repaired automatically. */
    private static final Pattern ADVICE = Pattern.compile("(?i)[:.] [^:.]*replace the member[^:.]*\\.?$");

    private StoppedReplica()
    {
    }

    /** Returns the error to log. It has no cause if the replica is damaged, because that would repeat the advice. */
    static Throwable report(final String log, final Throwable fault, final boolean isDamaged)
    {
        final String replica = "this member's replica of log " + log;
        return isDamaged ?
            new IllegalStateException(replica + " is damaged, and will be replaced automatically once the other " +
                "replicas have a leader: " + cause(fault, true)) :
            new IllegalStateException(
                replica + " has stopped until the member restarts: " + Causes.messageOf(fault), fault);
    }

    static String cause(final Throwable fault, final boolean isDamaged)
    {
        final String message = Causes.messageOf(fault);
        return isDamaged ? ADVICE.matcher(message).replaceFirst("") : message;
    }
}
