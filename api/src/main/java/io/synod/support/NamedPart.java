// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/** One of the named state machines that share a log, or the name of one that the application has removed. */
public interface NamedPart
{
    String name();

    /** Whether the state machine has state: it has had a command, a timer or an activation. */
    boolean isUsed();

    boolean isRemoved();

    /** Says that this code lacks a state machine which has state, and what to do. */
    static String describeMissing(final String name)
    {
        return "the state machine '" + name + "' has state in this log, but this code does not run it. Add it, or " +
            "correct its name. To delete its state instead, write .remove(\"" + name + "\") in place of its add";
    }
}
