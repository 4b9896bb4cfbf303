// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

/** The process that runs a client. */
public interface ClientProcess
{
    /** Runs an action after a delay, later if the process is paused, and never if it has died. */
    void after(long delayNs, Runnable action);
}
