// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A state machine that keeps all commands, on a member of a process with little heap. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
@Tag("slow")
final class FullHeapTest
{
    private static final String HEAP = "-Xmx44m";

    @TempDir
    private Path directory;

    /** The program of the child process: it appends until there is no heap, and says what it is told. */
    static final class Child
    {
        private static final List<byte[]> KEPT = new ArrayList<>();
        private static final byte[][] SPARE = new byte[8][256 << 10];

        private Child()
        {
        }

        /**
         * Appends until the node has ended.
         *
         * @param args members, directory, and length of the commands.
         * @throws InterruptedException never.
         */
        public static void main(final String[] args) throws InterruptedException
        {
            final Properties options = new Properties();
            options.setProperty("memberId", "0");
            options.setProperty("members", args[0]);
            options.setProperty("dataDirectory", args[1]);
            options.setProperty("durability", "written");
            options.setProperty("limits.maxSessions", "16");
            options.setProperty("limits.rememberedRequests", "64");
            final ReplicatedStateMachine machine = (command, reply) ->
            {
                // With one copy, the copy that append makes would fail first, and no command would arrive.
                for (int i = 0; i < 8; i++)
                {
                    final byte[] copy = new byte[command.length()];
                    command.buffer().getBytes(command.offset(), copy);
                    KEPT.add(copy);
                }
            };
            final SynodNode node = Nodes.start(NodeSetup.load(options), machine);
            final CountDownLatch told = new CountDownLatch(1);
            node.onFault(told::countDown);
            final byte[] command = new byte[Integer.parseInt(args[2])];
            append(node, command);
            told.await();
            // The state is still there: what is said now needs no more heap than is left. A concatenation would
            // generate classes, so there is none.
            System.out.print("fault: ");
            System.out.println(node.fault().getMessage());
            System.out.println(KEPT.size());
            Runtime.getRuntime().halt(0);
        }

        /** The heap may run out for this thread or the client first. A spare piece then lets the appends continue. */
        private static void append(final SynodNode node, final byte[] command) throws InterruptedException
        {
            int failures = 0;
            while (node.fault() == null)
            {
                try
                {
                    node.append(command).get();
                }
                catch (final ExecutionException | IllegalStateException | OutOfMemoryError ex)
                {
                    if (node.fault() == null)
                    {
                        SPARE[failures++ % SPARE.length] = null;
                    }
                }
            }
        }
    }

    @Test
    void aNodeWithoutHeapSaysSoAndItsFuturesFail() throws Exception
    {
        final String said = run(10_000) + run(200_000);

        assertEquals(2, said.lines().filter(line -> line.startsWith("fault: ") && line.contains("-Xmx")).count(), said);
    }

    private String run(final int length) throws Exception
    {
        final Process child = JavaProcess.small(List.of(HEAP), Child.class,
            TestCluster.membersOn(TestCluster.freePorts(1)), directory.resolve("member" + length).toString(),
            Integer.toString(length))
            .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try
        {
            final String said = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(child.waitFor(1, TimeUnit.MINUTES), "ended");
            return said;
        }
        finally
        {
            child.destroyForcibly();
        }
    }
}
