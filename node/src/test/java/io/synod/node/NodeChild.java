// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.synod.journal.Durability;
import io.synod.role.Timing;

/** The main of a child process: one member. Says what it has come to, and ends when its parent lets go of it. */
final class NodeChild
{
    static final String LAUNCHED = "launched";
    static final String SEATED = "seated";
    static final String JOIN = "join";
    static final String BANK = "bank";
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int FAULT_EXIT_CODE = 127;

    private NodeChild()
    {
    }

    /**
     * Runs a member until the input ends.
     *
     * @param args member id, members, directory, durability, length of a segment, milliseconds between heartbeats; then
     *             {@link #JOIN} if it asks to be admitted, and {@link #BANK} if it hosts one.
     * @throws IOException          if the input fails.
     * @throws InterruptedException never.
     */
    public static void main(final String[] args) throws IOException, InterruptedException
    {
        final NodeSetup config = Setups.of(Integer.parseInt(args[0]), args[1], Path.of(args[2]))
            .with(NodeOptions.DURABILITY, Durability.valueOf(args[3]))
            .with(NodeOptions.SEGMENT_LENGTH, Integer.parseInt(args[4]))
            .with(Setups.timing(Timing.ofHeartbeat(Long.parseLong(args[5]) * NANOS_PER_MILLI)));
        final List<String> more = List.of(args).subList(6, args.length);
        final Bank bank = more.contains(BANK) ? new Bank() : null;
        // Some tests run it in their own network namespaces.
        final NodeSetup setup = config.with(NodeOptions.OPEN, true).with(NodeOptions.JOIN, more.contains(JOIN));
        try (SynodNode node = Nodes.start(setup, bank))
        {
            node.onFault(() ->
            {
                System.err.println("member " + args[0] + " has ended by " + node.fault());
                node.fault().printStackTrace();
                Runtime.getRuntime().halt(FAULT_EXIT_CODE);
            });
            System.out.println(LAUNCHED);
            boolean isSeated = false;
            while (!isSeated)
            {
                isSeated = node.awaitTakingPart(Duration.ofSeconds(1));
            }
            System.out.println(SEATED);
            while (System.in.read() >= 0)
            {
                // Nothing is said to it: the end of the input is the word.
            }
        }
    }
}
