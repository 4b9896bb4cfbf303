// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/** What a member compares to prove that a service's code repeats the results that it has acknowledged. */
public interface ServiceHistory
{
    /** The name of the service, for messages. */
    String name();

    /** Identifies this code, without line breaks. It is constant. */
    String code();

    /** The {@link #code} that has activated the active version, or was accepted since; null if that is not recorded. */
    String activatedCode();

    /** The member lets this code run the active version, so later snapshots must name it. */
    void onAccepted();

    /** Whether other code with the same version may behave differently. */
    boolean differsFrom(String code);

    /** The number of commands, timers and other callbacks that this instance has run. */
    long steps();

    /** A digest of all results, events and timers since the log began. */
    long results();

    /** A hash of the whole state; 0 if the state is large, or cannot be hashed. */
    long state();

    /** Whether the application accepts a replay without proof, of a log that had this replicated time. */
    boolean acceptsUncheckedReplay(long timeNs);
}
