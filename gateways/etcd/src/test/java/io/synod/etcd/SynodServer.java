// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

import io.synod.journal.Durability;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.StoreMachine;

/** A cluster of one member, with a gateway. It does not wait for fsync. */
final class SynodServer implements AutoCloseable
{
    /** Of bcrypt, so that tests spend no time on hashing. */
    static final int LOWEST_COST = 4;

    private final SynodNode node;
    private final EtcdGateway gateway;

    private SynodServer(final SynodNode node, final EtcdGateway gateway)
    {
        this.node = node;
        this.gateway = gateway;
    }

    static SynodServer start(final Path directory) throws IOException
    {
        final SynodNode node = SynodNode.builder(0, FreePorts.members(1), directory.resolve("member"))
            .option("limits.maxCommandLength", "1600k").option("limits.maxBatchLength", "1604k")
            .durability(Durability.WRITTEN).stateMachine(new StoreMachine()).start();
        return new SynodServer(node, gatewayOf(node));
    }

    private static EtcdGateway gatewayOf(final SynodNode node) throws IOException
    {
        return EtcdGateway.start(GatewayConfig.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .withPasswordCost(LOWEST_COST), node);
    }

    /** Close it before this. */
    EtcdGateway anotherGateway() throws IOException
    {
        return gatewayOf(node);
    }

    /** Close it before this. */
    EtcdGateway anotherGateway(final GatewayConfig config) throws IOException
    {
        return EtcdGateway.start(config, node);
    }

    EtcdGateway gateway()
    {
        return gateway;
    }

    SynodNode node()
    {
        return node;
    }

    int port()
    {
        return gateway.port();
    }

    @Override
    public void close()
    {
        gateway.close();
        node.close();
    }
}
