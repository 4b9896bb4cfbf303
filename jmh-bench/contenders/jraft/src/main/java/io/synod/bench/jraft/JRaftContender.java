// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;

import io.synod.bench.system.Bus;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.EmbeddedContender;
import io.synod.bench.system.Member;

/** Benchmarks SOFA-JRaft. The members and the client communicate through Bolt, JRaft's own RPC library. */
public final class JRaftContender implements EmbeddedContender
{
    static final String GROUP = "bench";

    private static final int DEFAULT_ELECTION_MS = 1_000;
    private static final int DEFAULT_ELECTION_DELAY_MS = 1_000;
    private static final int FAST_ELECTION_MS = 200;
    private static final int FAST_ELECTION_DELAY_MS = 100;

    @Override
    public String name()
    {
        return "jraft";
    }

    @Override
    public boolean hasServers()
    {
        return true;
    }

    @Override
    public List<String> jvmOptions()
    {
        // The first flag keeps requests in order. JRaft sets it too, but too late: Bolt has already read it.
        // With the default water mark, a connection refuses requests once 512 KiB wait to be written.
        return List.of(
            "-Dbolt.rpc.dispatch-msg-list-in-default-executor=false", "-Djava.net.preferIPv4Stack=true",
            "-Dbolt.channel_write_buf_high_water_mark=" + (16 << 20));
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "Bolt RPC, up to " + BatchingClient.batch(setup) + " commands in a request and in a log entry, as its " +
            "key-value store's client does it; log in RocksDB, sync " + setup.isForced() +
            ", statistics off; election timeout " + electionMs(setup) + " ms and up to " +
            electionDelayMs(setup) + " more, ten heartbeats in it; no snapshots";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws Exception
    {
        return asMember(start(setup, memberId, new Answers()));
    }

    @Override
    public Bus join(final ClusterSetup setup, final int memberId, final Bus.Receiver receiver) throws Exception
    {
        final JRaftBus.Deliveries deliveries = new JRaftBus.Deliveries(receiver);
        final RaftGroupService service = start(setup, memberId, deliveries);
        return new JRaftBus(setup, service.getRaftNode(), asMember(service), deliveries);
    }

    private static Member asMember(final RaftGroupService service)
    {
        return Member.of(service.getRaftNode()::isLeader, () -> stop(service));
    }

    private static RaftGroupService start(final ClusterSetup setup, final int memberId, final StateMachine machine)
        throws IOException
    {
        Frame.register();
        // By default, JRaft would listen on all addresses of the machine.
        final BoltRpcServer server = new BoltRpcServer(
            new com.alipay.remoting.rpc.RpcServer("127.0.0.1", setup.port(memberId), true));
        RaftRpcServerFactory.addRaftRequestProcessors(server);
        final RaftGroupService service =
            new RaftGroupService(GROUP, peer(setup, memberId), options(setup, memberId, machine), server);
        server.registerProcessor(new CommandsProcessor(service::getRaftNode));
        service.start();
        return service;
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return new BatchingClient(setup);
    }

    private static PeerId peer(final ClusterSetup setup, final int memberId)
    {
        return new PeerId("127.0.0.1", setup.port(memberId));
    }

    static Configuration group(final ClusterSetup setup)
    {
        return new Configuration(IntStream.range(0, setup.members()).mapToObj(id -> peer(setup, id)).toList());
    }

    private static int electionMs(final ClusterSetup setup)
    {
        return setup.failOver() == ClusterSetup.FailOver.FAST ? FAST_ELECTION_MS : DEFAULT_ELECTION_MS;
    }

    private static int electionDelayMs(final ClusterSetup setup)
    {
        return setup.failOver() == ClusterSetup.FailOver.FAST ? FAST_ELECTION_DELAY_MS : DEFAULT_ELECTION_DELAY_MS;
    }

    private static NodeOptions options(final ClusterSetup setup, final int memberId, final StateMachine machine)
        throws IOException
    {
        final Path directory = Files.createDirectories(setup.directoryOf(memberId));
        final NodeOptions options = new NodeOptions();
        options.setInitialConf(group(setup));
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setFsm(machine);
        options.setElectionTimeoutMs(electionMs(setup));
        options.getRaftOptions().setMaxElectionDelayMs(electionDelayMs(setup));
        options.getRaftOptions().setSync(setup.isForced());
        options.getRaftOptions().setOpenStatistics(false);
        return options;
    }

    private static void stop(final RaftGroupService service)
    {
        service.shutdown();
        try
        {
            service.join();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** A stateless state machine. On the leader, it completes each entry's callback. */
    private static final class Answers extends StateMachineAdapter
    {
        @Override
        public void onApply(final Iterator entries)
        {
            while (entries.hasNext())
            {
                final Closure waiting = entries.done();
                if (waiting != null)
                {
                    waiting.run(Status.OK());
                }
                entries.next();
            }
        }
    }
}
