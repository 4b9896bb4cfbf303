// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.transport.aeron.MemberAddresses;

/** The main class of a member's process. It ends when the process that has started it closes its input, or dies. */
final class MemberMain
{
    private static final int FAULT_EXIT_CODE = 127;

    private MemberMain()
    {
    }

    /**
     * Runs a member. Arguments: the file with the options of the node, the file with the {@link MachineFactory}, the
     * file with the {@link CutLinks}, and a directory for the media driver.
     *
     * @throws ClassNotFoundException if the factory was made with other classes.
     */
    public static void main(final String[] args) throws IOException, ClassNotFoundException
    {
        final Properties options = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of(args[0])))
        {
            options.load(reader);
        }
        options.setProperty("transport.driverDirectory", args[3]);
        LossySockets.install(
            new CutLinks(Path.of(args[2])),
            Integer.parseInt(options.getProperty("memberId")),
            MemberAddresses.parse(options.getProperty("members")));
        final MachineFactory factory = FactoryFile.read(Path.of(args[1]));
        try (SynodNode node = SynodNode.launch(NodeSetup.load(options), factory.newMachine()))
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
