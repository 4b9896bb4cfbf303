// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member that alone retains commands is removed only if the operator gives them up. */
@Tag("slow")
final class SoleCopyTest
{
    private final String members = FreePorts.members(2);

    @TempDir
    private Path directory;

    private NodeBuilder member(final int id)
    {
        return Steady.of(SynodNode.builder(id, members, directory.resolve("member" + id))::option)
            .option("durability", "WRITTEN").option("segmentLength", "4m");
    }

    @Test
    void itsRemovalIsRefusedWithoutTheOption() throws Exception
    {
        try (SynodNode expiring = member(0).retainAge(Duration.ofSeconds(1)).start();
            SynodNode retaining = member(1).start())
        {
            expiring.append(new byte[1]).get(1, TimeUnit.MINUTES);
            retaining.append(new byte[1]).get(1, TimeUnit.MINUTES);
            Processes.awaitResult(run -> run.out().contains("only member 1 retains commands 1 to 2"),
                "doctor", "--members", members, "--pause", "100ms");

            final Run refused = Processes.synod("member", "remove", "1", "--members", members);
            assertEquals(1, refused.exitCode(), refused::toString);
            assertTrue(refused.err().contains("only member 1 retains commands 1 to 2"), refused::toString);

            Processes.awaitOutput(0, "is removed", "member", "remove", "1", "--allow-loss", "--members", members);
        }
    }
}
