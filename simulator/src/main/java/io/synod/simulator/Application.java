// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

import io.synod.Consistency;
import io.synod.annotation.Internal;

/**
 * What a {@link MachineRun} hosts, and who watches it: gives each member its state machine and each process its
 * program, and hears what members and clients do. Whatever it throws ends the run.
 */
@Internal
public interface Application extends ClientListener, MachineSource
{
    /** Called before the first member starts. The phase is odd between a backup and the restore from it. */
    default void restores(final IntSupplier phase)
    {
        // Few want to know.
    }

    /** Something is about to fail, or to be whole again. */
    void onFault(Fault fault);

    /**
     * Called after each event: what was caught meanwhile is thrown here.
     */
    void check();

    /** A client sends its next command. */
    void onCommand(int client, int number, byte[] command);

    /** A client sends its next query. */
    void onQuery(int client, int number, byte[] query, Consistency consistency);

    /** The last command that any client knows to be in the log; 0 if there is none. */
    long lastKnown();

    /**
     * A process starts the user's program. The client is the same after each start.
     *
     * @throws Exception if the program throws it.
     */
    CompletableFuture<?> startProgram(int client, SimProcess process) throws Exception;

    /** Something has happened to a process. The event is in words that follow the name of the client. */
    void onProcess(int client, String event);

    /** A program has failed. Must throw nothing: that may be caught by the program. */
    void onProgramFailed(int client, Throwable thrown);

    /** A program should have ended, and has not. */
    void onProgramEndless(int client, String state);
}
