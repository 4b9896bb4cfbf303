// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.annotation.Internal;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.MemberChangeResult;
import io.synod.node.NodeSetup;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.support.Daemon;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberStatus;

/** The cluster as etcd clients see it. Its member ids are Synod's plus 1, as 0 means "none" in etcd. Thread-safe. */
@Internal
public final class ClusterView
{
    /** How long the leader's status is cached. Some clients request it with every call. */
    private static final long STATUS_CACHE_NS = 2_000_000_000L;
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);
    /**
     * The timeout of a request for the leader's status. A live leader responds much sooner, so clients wait this long
     * only if there is no leader.
     */
    private static final Duration LEADER_TIMEOUT = Duration.ofMillis(700);

    /** Null if the gateway does not run in a member's process. */
    final SynodNode node;
    /** Null if the members are unknown. */
    private final ClientConfig config;
    private final Map<Integer, String> clientUrls;
    private CompletableFuture<Optional<MemberStatus>> statusQuery;
    private long statusQueryNs;
    private volatile long leaderBallot;

    private interface AdminCall<T>
    {
        T run(ClusterAdmin admin) throws InterruptedException;
    }

    private ClusterView(final SynodNode node, final ClientConfig config, final Map<Integer, String> clientUrls)
    {
        this.node = node;
        this.config = config;
        this.clientUrls = Map.copyOf(clientUrls);
    }

    /**
     * Returns a member's view of the cluster.
     *
     * @param node the node on which the gateway runs.
     */
    public static ClusterView of(final SynodNode node)
    {
        final NodeSetup setup = node.setup();
        return new ClusterView(
            node, SynodClient.builder(setup.members().toString()).clusterName(setup.clusterName()).config(), Map.of());
    }

    /**
     * Returns a client's view of the cluster.
     *
     * @param config the configuration with which the gateway connects.
     */
    public static ClusterView of(final ClientConfig config)
    {
        return new ClusterView(null, config, Map.of());
    }

    /** Returns a placeholder view with one member, for when nothing is known about the cluster. */
    public static ClusterView unknown()
    {
        return new ClusterView(null, null, Map.of());
    }

    /**
     * Returns a copy with the URLs of the members' gateways. The member list gives these URLs to clients.
     *
     * @param urls the URLs by member id, as in {@code http://10.0.0.1:2379}. The member in this process may be omitted.
     */
    public ClusterView withClientUrls(final Map<Integer, String> urls)
    {
        return new ClusterView(node, config, urls);
    }

    long clusterId()
    {
        return ClientConfig.clusterIdOf(config == null ? ClientConfig.DEFAULT_CLUSTER_NAME : config.clusterName());
    }

    /** The responding member's id for response headers: the local member, or the leader if there is no local one. */
    long memberId()
    {
        return node != null ? numberOf(node.setup().memberId()) : Math.max(1, leaderId());
    }

    static long numberOf(final int memberId)
    {
        return memberId + 1L;
    }

    /** Returns the leader's etcd member id, or 0 if no leader is known. */
    long leaderId()
    {
        final int leader = SynodNode.gatewayTools().leaderOf(ballot());
        return leader < 0 ? config == null ? 1 : 0 : numberOf(leader);
    }

    /**
     * Whether the local member knows a leader. Always true if the gateway runs on a Synod client instead of a member,
     * because a client finds the leader automatically.
     */
    boolean hasLeader()
    {
        return node == null || node.leaderMemberId() >= 0;
    }

    /** Returns the round of the leader's ballot as a Raft term: at least 1, and greater for each new leader. */
    long term()
    {
        return Math.max(1, SynodNode.gatewayTools().roundOf(ballot()));
    }

    private long ballot()
    {
        return node == null ? leaderBallot : node.leaderBallot();
    }

    /** Whether the member runs in this process. */
    boolean isOwn(final int memberId)
    {
        return node == null ? config == null : node.setup().memberId() == memberId;
    }

    /** Returns the host at which members reach this process, or null if it is unknown. */
    String ownHost()
    {
        return node != null ? node.setup().address().host() :
            config == null ? null : config.responseHost();
    }

    /** Returns the URL of a member's gateway, or null if it is unknown. */
    String clientUrl(final int memberId)
    {
        return clientUrls.get(memberId);
    }

    /** Returns the initially configured members, or null if they are unknown. */
    MemberAddresses members()
    {
        return config == null ? null : config.members();
    }

    /** Fetches the leader's status, or returns it from the cache. The result is empty if there is no leader. */
    synchronized CompletableFuture<Optional<MemberStatus>> status()
    {
        final long nowNs = System.nanoTime();
        if (config == null || !hasLeader())
        {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (statusQuery == null || statusQuery.isDone() && nowNs - statusQueryNs > STATUS_CACHE_NS)
        {
            statusQueryNs = nowNs;
            statusQuery = withAdmin(this::findLeader);
        }
        return statusQuery;
    }

    /** Transfers leadership, if the responding member is the leader. Completes when the target leads. */
    CompletableFuture<?> moveLeader(final long id)
    {
        // A gateway without a member may have a stale view of the leader, so it leaves these checks to the members.
        final boolean isKnown = node != null || config == null;
        EtcdError.NOT_LEADER.throwIf(isKnown && memberId() != leaderId());
        if (isKnown && id == leaderId())
        {
            return CompletableFuture.completedFuture(null);
        }
        EtcdError.BAD_TRANSFEREE.throwIf(config == null || id < 1 || id > Long.SIZE);
        return withAdmin(admin -> handOver(admin, (int)id - 1));
    }

    private Optional<MemberStatus> handOver(final ClusterAdmin admin, final int memberId) throws InterruptedException
    {
        final Optional<MemberStatus> leader = admin.leader(LEADER_TIMEOUT);
        EtcdError.BAD_TRANSFEREE.throwIf(leader.isPresent() && (leader.get().voters & (1L << memberId)) == 0);
        final MemberChangeResult result = admin.change(MemberChange.TRANSFER, memberId, TRANSFER_TIMEOUT);
        EtcdError.TRANSFER_TIMEOUT.throwIf(result != MemberChangeResult.DONE);
        return findLeader(admin);
    }

    private Optional<MemberStatus> findLeader(final ClusterAdmin admin) throws InterruptedException
    {
        final Optional<MemberStatus> leader = admin.leader(LEADER_TIMEOUT);
        leader.ifPresent(status -> leaderBallot = status.leaderBallot);
        return leader;
    }

    /** Runs a blocking call on a new thread, with a new connection to the members. */
    private <T> CompletableFuture<T> withAdmin(final AdminCall<T> call)
    {
        return CompletableFuture.supplyAsync(() ->
        {
            try (ClusterAdmin admin = (node == null ? config : node.clientConfig()).connectAdmin())
            {
                return call.run(admin);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
                throw EtcdError.STOPPED.exception();
            }
        }, task -> Daemon.start("synod-etcd-members", task));
    }
}
