// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;

import io.synod.ReplicatedStateMachine;
import io.synod.node.SynodNode;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
class MachineBeansTest
{
    private static final long PATIENCE_SECONDS = 60;

    static final class Counter implements ReplicatedStateMachine
    {
        private int count;

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            count++;
        }

        @Override
        public Snapshot snapshot()
        {
            final int copy = count;
            return out -> out.write(copy);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            count = in.read();
        }
    }

    static class Prototype
    {
        @Bean
        @Scope("prototype")
        Counter counter()
        {
            return new Counter();
        }
    }

    @Test
    void aPrototypeBeanGivesTheMemberASpareInstanceForItsSnapshots(@TempDir final Path directory) throws Exception
    {
        try (ConfigurableApplicationContext context = new Applications(directory).member(Prototype.class))
        {
            final SynodNode node = context.getBean(SynodNode.class);
            node.submit(new byte[1]).get(PATIENCE_SECONDS, TimeUnit.SECONDS);

            assertEquals(SnapshotOutcome.WRITTEN,
                node.admin().takeSnapshot(0, Duration.ofSeconds(PATIENCE_SECONDS)).orElseThrow().outcome());
        }
    }
}
