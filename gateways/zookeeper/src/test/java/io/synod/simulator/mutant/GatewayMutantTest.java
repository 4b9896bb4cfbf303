// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCounted;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.tree.TreeMachine;
import io.synod.zookeeper.ZooKeeperGateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Clients in the simulator notice each mistake that was made on purpose in the tree or in a gateway. */
@Tag("once")
@Tag("slow")
class GatewayMutantTest
{
    private static final int MAX_SEEDS = 1_000;

    private final MutantRunner runner = new MutantRunner(GatewaySeeds.class, TreeMachine.class, ZooKeeperGateway.class,
        Channel.class, ByteBuf.class, ReferenceCounted.class, SslHandler.class, DecoderException.class);

    @Test
    void eachMistakeCanStillBeMade()
    {
        GatewayMutants.TREE.forEach(runner::compile);
        GatewayMutants.GATEWAY.forEach(runner::compile);
    }

    @Test
    void findsEveryMistakeInTheTree() throws InterruptedException
    {
        assertAllFound(GatewayMutants.TREE);
    }

    @Test
    void findsEveryMistakeInAGateway() throws InterruptedException
    {
        assertAllFound(GatewayMutants.GATEWAY);
    }

    private void assertAllFound(final List<Mutant> mutants) throws InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "each takes some seeds");
        final MutantTrial trial = MutantTrial.run(runner, mutants, MAX_SEEDS);
        System.out.println(trial.table());
        assertEquals(List.of(), trial.survivors());
    }
}
