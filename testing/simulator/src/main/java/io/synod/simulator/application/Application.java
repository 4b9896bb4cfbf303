// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.simulator.cluster.MachineSource;
import io.synod.simulator.plan.Fault;

/**
 * The application under test in a {@code MachineRun}. It supplies each member's state machine and each process's
 * program, and observes members and clients. Any exception that it throws ends the run.
 */
public interface Application extends ClientListener, MachineSource
{
    /** Called before a fault is injected or healed. */
    void onFault(Fault fault);

    /** Called after each event, to throw any failure that was recorded during the event. */
    void check();

    void onCommand(int client, int number, byte[] command);

    /** Called for an append that needs a {@code maxCommandLength} of this many bytes. */
    void onLength(int length);

    void onQuery(int client, int number, byte[] query, Consistency consistency);

    /** The sequence of the last command that any client knows to be in the log; 0 if there is none. */
    long lastKnown();

    /**
     * Starts the user's program in a process. The client id stays the same across restarts.
     *
     * @throws Exception if the program throws it.
     */
    CompletableFuture<?> startProgram(int client, SimProcess process) throws Exception;

    /** Reports an event in a process. The trace prints {@code event} after the client's name. */
    void onProcess(int client, String event);

    /** Called when a program has failed. Must not throw, because the program could catch the exception. */
    void onProgramFailed(int client, Throwable thrown);

    /** Reports a program that should have finished, but has not. */
    void onProgramEndless(int client, String state);

    /** Sets the members that start with the new code from now on. After the last step, these are all members. */
    void deploy(long membersWithNewCode, boolean isLastStep);

    /** Whether any member has applied a command. */
    boolean hasCommands();

    /** Whether all members have the new code, and its versions are active. True in a run without an upgrade. */
    boolean isUpgraded();

    /** Whether a client may now send its request with this number, from 1 to {@code count}. */
    boolean maySend(int client, int number, int count);
}
