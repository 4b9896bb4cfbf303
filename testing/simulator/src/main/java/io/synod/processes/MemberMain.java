// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

import io.synod.ReplicatedStateMachine;
import io.synod.node.NodeBuilder;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.transport.aeron.MemberAddresses;

/** The main class of a member's process. It exits when the parent process closes its standard input, or dies. */
final class MemberMain
{
    /** The name of the file from which all members read their options and the {@link MachineFactory}. */
    static final String PLAN = "members.ser";
    private static final int FAULT_EXIT_CODE = 127;

    private MemberMain()
    {
    }

    static void writePlan(final Path file, final Properties options, final MachineFactory factory) throws IOException
    {
        try (ObjectOutputStream out = new ObjectOutputStream(Files.newOutputStream(file)))
        {
            out.writeObject(options);
            out.writeObject(factory);
        }
        catch (final NotSerializableException | InvalidClassException ex)
        {
            throw new IllegalArgumentException("the lambda that creates the state machine captures an object that " +
                "cannot be sent to other processes: " + ex.getMessage() +
                " is not serializable. This is often the test itself: use only static methods and variables", ex);
        }
    }

    /**
     * Runs a member. The arguments are its id, the member list, its data directory, its media driver's directory, the
     * file of the {@link CutLinks}, and the {@link #PLAN} file.
     */
    public static void main(final String[] args) throws IOException, ClassNotFoundException
    {
        LossySockets.install(new CutLinks(Path.of(args[4])), Integer.parseInt(args[0]), MemberAddresses.parse(args[1]));
        final Properties options;
        final MachineFactory factory;
        try (ObjectInputStream in = new ObjectInputStream(Files.newInputStream(Path.of(args[5]))))
        {
            options = (Properties)in.readObject();
            factory = (MachineFactory)in.readObject();
        }
        options.putAll(Map.of(
            "memberId", args[0], "members", args[1], "dataDirectory", args[2], "transport.driverDirectory", args[3]));
        final NodeBuilder builder = SynodNode.builder(NodeSetup.load(options));
        final ReplicatedStateMachine machine = factory.newMachine();
        final ReplicatedStateMachine second =
            machine != null && machine.needsTrialRestore() ? factory.newMachine() : machine;
        // The JVM has only one instance of a lambda without state.
        if (second != machine)
        {
            builder.stateMachineFactory(List.of(machine, second).iterator()::next);
        }
        else if (machine != null)
        {
            builder.stateMachine(machine);
        }
        try (SynodNode node = builder.start())
        {
            node.onFault(() ->
            {
                node.fault().printStackTrace();
                Runtime.getRuntime().halt(FAULT_EXIT_CODE);
            });
            while (System.in.read() >= 0)
            {
                // The input is ignored. Only its end matters.
            }
        }
    }
}
