// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.gateway;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

import io.synod.bench.etcd.EtcdContender;
import io.synod.bench.synod.SynodContender;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Member;
import io.synod.etcd.EtcdGateway;
import io.synod.etcd.GatewayConfig;
import io.synod.node.SynodNode;
import io.synod.store.StoreMachine;

/** Benchmarks Synod members that run the etcd gateway. It uses the same client as the etcd benchmark. */
public final class GatewayContender extends EtcdContender
{
    private final SynodContender synod = new SynodContender();

    @Override
    public String name()
    {
        return "gateway";
    }

    @Override
    public Optional<String> obstacle(final Map<String, String> options)
    {
        return Optional.empty();
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "as etcd, by the same client; " + synod.settings(setup);
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws IOException
    {
        final SynodNode node = SynodContender.launch(setup, memberId, new StoreMachine());
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), setup.port(memberId));
        final GatewayConfig config = GatewayConfig.listen(address);
        // The load does not log in, even if the members have credentials.
        final EtcdGateway gateway =
            EtcdGateway.start(SynodContender.hasOpenGateways() ? config.withOpen(true) : config, node);
        return SynodContender.asMember(node, memberId, gateway);
    }
}
