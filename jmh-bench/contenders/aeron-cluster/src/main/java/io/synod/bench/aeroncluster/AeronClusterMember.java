// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeroncluster;

import java.util.concurrent.CompletableFuture;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Member;
import io.synod.bench.system.RestingIdle;
import io.synod.support.Daemon;

/**
 * An Aeron Cluster member. Its media driver, archive and consensus module share one thread, through Aeron's invokers.
 * The service has no invoker, and runs on a second thread. With fsync, the archive runs on a third thread.
 */
final class AeronClusterMember implements Member
{
    private final ClusterOptions options;
    private final EchoService service = new EchoService();
    private final Thread thread;
    private final ClusteredServiceContainer container;
    private final CompletableFuture<Void> driverStarted = new CompletableFuture<>();
    private volatile boolean isClosed;

    AeronClusterMember(final ClusterSetup setup, final int memberId)
    {
        options = new ClusterOptions(setup, memberId);
        thread = Daemon.start("aeron-cluster-" + memberId, () -> run(setup.isForced()));
        driverStarted.join();
        // The service needs a running driver to start. While the consensus module waits for the service on the other
        // thread, its idle strategy (InvokingIdle) keeps the driver running.
        container = ClusteredServiceContainer.launch(options.service(service));
    }

    private void run(final boolean isForced)
    {
        try (MediaDriver driver = MediaDriver.launch(options.driver().threadingMode(ThreadingMode.INVOKER));
            Archive archive = launchArchive(driver.sharedAgentInvoker(), isForced);
            Aeron aeron = Aeron.connect(options.client()
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .clientLock(NoOpLock.INSTANCE)))
        {
            driverStarted.complete(null);
            // If the archive runs on this thread, its invoker also runs the driver.
            final AgentInvoker invoker = archive.invoker() == null ? driver.sharedAgentInvoker() : archive.invoker();
            try (ConsensusModule module = ConsensusModule.launch(consensusModule(aeron, invoker)))
            {
                final AgentInvoker consensus = module.conductorAgentInvoker();
                while (!isClosed)
                {
                    RestingIdle.YIELDING.idle(invoker.invoke() + consensus.invoke());
                }
            }
        }
        catch (final Throwable ex)
        {
            driverStarted.completeExceptionally(ex);
            LangUtil.rethrowUnchecked(ex);
        }
    }

    /**
     * Starts the archive. Without fsync, it runs on the calling thread. With fsync it gets a separate thread, so that
     * the driver keeps receiving during an fsync, and the next fsync covers all that has arrived.
     */
    private Archive launchArchive(final AgentInvoker driver, final boolean isForced)
    {
        if (!isForced)
        {
            return Archive.launch(options.archive()
                .threadingMode(ArchiveThreadingMode.INVOKER)
                .mediaDriverAgentInvoker(driver));
        }
        final CompletableFuture<Archive> archive = CompletableFuture.supplyAsync(
            () -> Archive.launch(options.archive()
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(ClusterOptions::backoff)));
        while (!archive.isDone())
        {
            // The archive needs a running driver to start.
            driver.invoke();
        }
        return archive.join();
    }

    private ConsensusModule.Context consensusModule(final Aeron aeron, final AgentInvoker invoker)
    {
        final ConsensusModule.Context context = options.consensusModule()
            .aeron(aeron)
            .ownsAeronClient(false)
            .errorCounter(aeron.addCounter(AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, "errors"))
            .useAgentInvoker(true)
            .idleStrategySupplier(() -> new InvokingIdle(invoker));
        context.archiveContext().aeron(aeron).ownsAeronClient(false).agentInvoker(invoker);
        return context;
    }

    @Override
    public boolean isLeader()
    {
        return service.isLeader();
    }

    @Override
    public void close()
    {
        CloseHelper.close(container);
        isClosed = true;
        Daemon.joinUninterruptibly(thread);
    }

    /** Runs the driver and the archive whenever the consensus module waits for them inside a call. */
    private record InvokingIdle(AgentInvoker invoker) implements IdleStrategy
    {
        @Override
        public void idle(final int workCount)
        {
            if (workCount <= 0)
            {
                idle();
            }
        }

        @Override
        public void idle()
        {
            if (invoker.invoke() == 0)
            {
                YieldingIdleStrategy.INSTANCE.idle();
            }
        }

        @Override
        public void reset()
        {
            // This strategy has no state.
        }
    }
}
