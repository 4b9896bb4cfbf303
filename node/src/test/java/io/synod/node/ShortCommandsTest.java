// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two threads of a member apply commands. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ShortCommandsTest
{
    private static final byte[] SHORT = {0};
    private static final byte[] LONG = {1};
    private static final int COMMANDS = 500;

    @TempDir
    private Path directory;

    /** Answers with the name of the thread that asks. */
    private static final class Names implements ReplicatedStateMachine
    {
        @Override
        public boolean isShort(final Command command)
        {
            return command.buffer().getByte(command.offset()) == SHORT[0];
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final byte[] name = Thread.currentThread().getName().getBytes(StandardCharsets.UTF_8);
            reply.reply(new UnsafeBuffer(name), 0, name.length);
        }

        /** The members' answers differ on purpose. */
        @Override
        public long digest()
        {
            return 0;
        }
    }

    private static String text(final CompletableFuture<byte[]> answer) throws Exception
    {
        return new String(answer.get(30, TimeUnit.SECONDS), StandardCharsets.UTF_8);
    }

    @Test
    void onlyShortCommandsAreAppliedByTheThreadThatTalksToOthers() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, i -> new Names()))
        {
            final SynodNode node = cluster.node(0);
            int here = 0;
            for (int i = 0; i < COMMANDS; i++)
            {
                here += "synod-replica-0".equals(text(node.submit(SHORT))) ? 1 : 0;
                if (i % 10 == 0)
                {
                    assertEquals("synod-applier-0", text(node.submit(LONG)));
                }
            }
            // The applier's thread may be faster at times.
            assertTrue(here > 0);
        }
    }
}
