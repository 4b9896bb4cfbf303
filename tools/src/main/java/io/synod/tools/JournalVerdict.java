// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;

import io.synod.journal.Durability;
import io.synod.journal.JournalDamage;
import io.synod.journal.JournalInspection;
import io.synod.tools.cli.Exit;

/** Prints what is damaged in a journal, where, and what that means. */
final class JournalVerdict
{
    private JournalVerdict()
    {
    }

    /** Prints the damage in a journal that was scanned to its end, if there is any. Returns the exit code. */
    static int print(final JournalInspection journal, final PrintWriter out)
    {
        int exitCode = Exit.OK;
        for (final JournalDamage damage : journal.damages())
        {
            out.println(describe(damage, journal));
            if (damage.kind() == JournalDamage.Kind.ENTRY_LOST || damage.kind() == JournalDamage.Kind.MEMBER_LOST)
            {
                exitCode = Exit.FINDING;
            }
        }
        if (journal.isMarkDamaged())
        {
            out.println("note: one of the two copies of the mark cannot be read. The other copy is valid, and the " +
                "member rewrites this one at its next startup.");
        }
        if (!journal.isClosed() && journal.durability() == Durability.WRITTEN && !journal.isThisBoot())
        {
            out.println("note: the member ran with durability WRITTEN and was not closed. If its machine has " +
                "rebooted since, the member will not start and must be replaced. If the member is still running, no " +
                "action is needed.");
        }
        return exitCode;
    }

    private static String describe(final JournalDamage damage, final JournalInspection journal)
    {
        final String where = damage.file() + " at position " + damage.position();
        return switch (damage.kind())
        {
            case TORN_TAIL -> journal.process().isPresent() ?
                "tail: " + where + ": a record that process " + journal.process().getAsLong() + " is writing." :
                "torn tail: " + where + ": " + damage.meaning() + " The member truncates it at its next startup.";

            case ENTRY_LOST -> "faulty slot: " + where + " to " + damage.limit() + ": " + damage.meaning() +
                " This happens at its next startup. Nothing else is lost.";

            case ENTRY_REPLACED -> "note: " + where + " to " + damage.limit() + ": " + damage.meaning();

            case MEMBER_LOST -> "damaged: " + where + ": " + damage.meaning();
        };
    }
}
