// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeroncluster;

import java.util.concurrent.TimeUnit;

import io.aeron.DirectBufferVector;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.Header;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.bench.aeron.OneThreadDriver;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;

/**
 * The benchmark's Aeron Cluster client. It opens a new session when the cluster closes the current one. The calling
 * thread also runs the client's media driver.
 */
final class ClusterClient implements Client, EgressListener
{
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long ATTEMPT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterSetup setup;
    private final OneThreadDriver driver;
    private final BufferClaim claim = new BufferClaim();
    /** The parts of a command that is longer than a datagram: the cluster header, the number, and the rest. */
    private final DirectBufferVector[] parts = {
        new DirectBufferVector(), new DirectBufferVector(), new DirectBufferVector()};
    private final UnsafeBuffer numberBuffer = new UnsafeBuffer(new byte[Long.BYTES]);
    private AeronCluster.AsyncConnect attempt;
    private AeronCluster cluster;
    private long keepAliveNs;
    private Acks acks;

    ClusterClient(final ClusterSetup setup)
    {
        this.setup = setup;
        driver = new OneThreadDriver(setup, setup.members());
        try
        {
            final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
            while (!isConnected())
            {
                driver.doWork();
                if (System.nanoTime() - deadlineNs > 0)
                {
                    throw new TimeoutException("no session");
                }
            }
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    private boolean isConnected()
    {
        if (cluster != null && !cluster.isClosed())
        {
            return true;
        }
        try
        {
            if (attempt == null)
            {
                attempt = AeronCluster.asyncConnect(context());
            }
            cluster = attempt.poll();
        }
        catch (final TimeoutException ex)
        {
            // No member responds during an election.
            CloseHelper.quietClose(attempt);
            attempt = null;
        }
        if (cluster == null || cluster.isClosed())
        {
            return false;
        }
        attempt = null;
        return true;
    }

    private AeronCluster.Context context()
    {
        return new AeronCluster.Context()
            .aeron(driver.aeron())
            .ownsAeronClient(false)
            .agentInvoker(driver.invoker())
            .ingressChannel(ClusterOptions.channel(setup))
            .ingressEndpoints(ClusterOptions.ingressEndpoints(setup))
            .egressChannel(
                ClusterOptions.channel(setup) + "|endpoint=" + setup.address(setup.members(), 0))
            .egressListener(this)
            .idleStrategy(new YieldingIdleStrategy())
            .messageTimeoutNs(ATTEMPT_TIMEOUT_NS);
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (cluster == null || cluster.isClosed())
        {
            return false;
        }
        if (length > cluster.ingressPublication().maxPayloadLength() - AeronCluster.SESSION_HEADER_LENGTH)
        {
            return offerFragments(number, command, length);
        }
        if (!isAccepted(cluster.tryClaim(length, claim)))
        {
            return false;
        }
        final int offset = claim.offset() + AeronCluster.SESSION_HEADER_LENGTH;
        claim.buffer().putLong(offset, number);
        claim.buffer().putBytes(offset + Long.BYTES, command, Long.BYTES, length - Long.BYTES);
        claim.commit();
        return true;
    }

    private boolean offerFragments(final long number, final DirectBuffer command, final int length)
    {
        numberBuffer.putLong(0, number);
        parts[1].reset(numberBuffer, 0, Long.BYTES);
        parts[2].reset(command, Long.BYTES, length - Long.BYTES);
        return isAccepted(cluster.offer(parts));
    }

    private static boolean isAccepted(final long position)
    {
        if (position == Publication.MAX_POSITION_EXCEEDED)
        {
            throw new IllegalStateException("the stream has ended");
        }
        return position > 0;
    }

    @Override
    public int poll(final Acks listener)
    {
        int work = driver.doWork();
        if (!isConnected())
        {
            return work;
        }
        acks = listener;
        work += cluster.pollEgress();
        final long nowNs = System.nanoTime();
        if (nowNs - keepAliveNs > KEEP_ALIVE_NS && !cluster.isClosed())
        {
            // A keep-alive is lost while there is no leader; the next one replaces it.
            cluster.sendKeepAlive();
            keepAliveNs = nowNs;
        }
        return work;
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        acks.onAck(buffer.getLong(offset));
    }

    @Override
    public void onSessionEvent(
        final long correlationId,
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final EventCode code,
        final String detail)
    {
        if (code == EventCode.AUTHENTICATION_REJECTED)
        {
            throw new IllegalStateException(detail);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(attempt, cluster);
        driver.close();
    }
}
