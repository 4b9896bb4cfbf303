// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.MemberChangeResult;
import io.synod.node.NodeConfig;
import io.synod.node.SynodNode;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.Daemon;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberStatus;

/**
 * The cluster as it is reported to etcd clients. Member ids are shifted by one, because etcd uses 0 for "none". This
 * class is thread-safe.
 */
public final class ClusterView
{
    /** How long answers of members are reused: some clients ask with every call. */
    private static final long FRESH_NS = 2_000_000_000L;
    private static final Duration MAX_TRANSFER = Duration.ofSeconds(5);
    private static final Duration MAX_ANSWER = Duration.ofSeconds(2);
    /** A leader answers sooner. Clients wait meanwhile if there is none. */
    private static final Duration MAX_LEADER_ANSWER = Duration.ofMillis(700);

    /** Null if the gateway is not in the process of a member. */
    final SynodNode node;
    /** Null if nothing is known of the members. */
    private final ClientConfig config;
    private final Map<Integer, String> clientUrls;
    private CompletableFuture<Optional<MemberStatus>> asked;
    private long askedNs;
    private volatile long leaderBallot = Ballot.NONE;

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
        final NodeConfig config = node.config();
        return new ClusterView(node, ClientConfig.defaults(config.members().toString())
            .withClusterName(config.clusterName()), Map.of());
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
     * Returns a copy with the URLs of the members' gateways. Clients that request the member list connect to these.
     *
     * @param urls the URLs by member id, as in {@code http://10.0.0.1:2379}. The member in this process may be omitted.
     */
    public ClusterView withClientUrls(final Map<Integer, String> urls)
    {
        return new ClusterView(node, config, urls);
    }

    long clusterId()
    {
        return NodeConfig.clusterIdOf(config == null ? NodeConfig.DEFAULT_CLUSTER_NAME : config.clusterName());
    }

    /** Who answers: the member of this process, or else the one that leads, because it does the work. */
    long memberId()
    {
        return node != null ? numberOf(node.config().memberId()) : Math.max(1, leaderId());
    }

    static long numberOf(final int memberId)
    {
        return memberId + 1L;
    }

    /** 0 if none is known. */
    long leaderId()
    {
        final long ballot = ballot();
        return ballot == Ballot.NONE ? config == null ? 1 : 0 : numberOf(Ballot.memberId(ballot));
    }

    /** Whether the member of this process knows a leader. A client looks for one by itself, and says true. */
    boolean hasLeader()
    {
        return node == null || node.leaderBallot() != Ballot.NONE;
    }

    /** At least 1, greater for each new leader. */
    long term()
    {
        final long ballot = ballot();
        return ballot == Ballot.NONE ? 1 : Math.max(1, Ballot.round(ballot));
    }

    private long ballot()
    {
        return node == null ? leaderBallot : node.leaderBallot();
    }

    /** Whether a member is that of this process. */
    boolean isOwn(final int memberId)
    {
        return node == null ? config == null : node.config().memberId() == memberId;
    }

    /** Where the members reach this process; null if that is not known. */
    String ownHost()
    {
        return node != null ? node.config().members().address(node.config().memberId()).host() :
            config == null ? null : config.responseHost();
    }

    /** Null if it is not known. */
    String clientUrl(final int memberId)
    {
        return clientUrls.get(memberId);
    }

    /** The members that this view was made with; null if none are known. */
    MemberAddresses members()
    {
        return config == null ? null : config.members();
    }

    /** Asks the members; empty if none of them leads. */
    synchronized CompletableFuture<Optional<MemberStatus>> status()
    {
        final long nowNs = System.nanoTime();
        if (config == null || !hasLeader())
        {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (asked == null || asked.isDone() && nowNs - askedNs > FRESH_NS)
        {
            askedNs = nowNs;
            asked = CompletableFuture.supplyAsync(this::ask, ClusterView::start);
        }
        return asked;
    }

    /** Whether all members run a release that takes long values. Earlier ones do not tell their name. */
    CompletableFuture<Boolean> isUpToDate()
    {
        return config == null ? CompletableFuture.completedFuture(false) : CompletableFuture.supplyAsync(() ->
        {
            try (ClusterAdmin admin = connect())
            {
                return admin.status(MAX_ANSWER).stream()
                    .allMatch(answer -> answer.status() != null && !answer.status().release.isEmpty());
            }
            catch (final InterruptedException ex)
            {
                throw stopped();
            }
        }, ClusterView::start);
    }

    private ClusterAdmin connect()
    {
        return ClusterAdmin.connect(node == null ? config : node.clientConfig());
    }

    private static void start(final Runnable task)
    {
        Daemon.start("synod-etcd-members", task);
    }

    /** Has another member lead, if the one that answers here leads; done when it does. */
    CompletableFuture<Void> moveLeader(final long id)
    {
        // Others only know who led when they asked last: they leave it to the members.
        final boolean isKnown = node != null || config == null;
        if (isKnown && memberId() != leaderId())
        {
            throw EtcdError.NOT_LEADER.exception();
        }
        if (isKnown && id == leaderId())
        {
            return CompletableFuture.completedFuture(null);
        }
        if (config == null || id < 1 || id > numberOf(Ballot.MAX_MEMBER_ID))
        {
            throw EtcdError.BAD_TRANSFEREE.exception();
        }
        return CompletableFuture.runAsync(() -> handOver((int)id - 1), ClusterView::start);
    }

    private void handOver(final int memberId)
    {
        try (ClusterAdmin admin = connect())
        {
            final Optional<MemberStatus> leader = admin.leader(MAX_LEADER_ANSWER);
            if (leader.isPresent() && !MemberSet.contains(leader.get().voters, memberId))
            {
                throw EtcdError.BAD_TRANSFEREE.exception();
            }
            if (admin.change(MemberChange.TRANSFER, memberId, MAX_TRANSFER) != MemberChangeResult.DONE)
            {
                throw EtcdError.TRANSFER_TIMEOUT.exception();
            }
            admin.leader(MAX_LEADER_ANSWER).ifPresent(status -> leaderBallot = status.leaderBallot);
        }
        catch (final InterruptedException ex)
        {
            throw stopped();
        }
    }

    private Optional<MemberStatus> ask()
    {
        try (ClusterAdmin admin = connect())
        {
            final Optional<MemberStatus> leader = admin.leader(MAX_LEADER_ANSWER);
            leader.ifPresent(status -> leaderBallot = status.leaderBallot);
            return leader;
        }
        catch (final InterruptedException ex)
        {
            throw stopped();
        }
    }

    private static RuntimeException stopped()
    {
        Thread.currentThread().interrupt();
        return EtcdError.STOPPED.exception();
    }
}
