// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.node.SynodNode;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;

/** Describes the gateway's local member in ZooKeeper's terms, for the {@link Reports}. */
final class ServerFacts
{
    private static final int TICK_MS = 2_000;
    private static final Pattern HEARD_PEER = Pattern.compile("(?m)^synod_hears\\{peer=\"(\\d+)\"} 1$");

    private final long startNs = System.nanoTime();
    /** Null if the gateway has no local member. */
    private final SynodNode node;
    private final int maxTimeoutMs;
    private int port;

    ServerFacts(final SynodNode node, final int maxTimeoutMs)
    {
        this.node = node;
        this.maxTimeoutMs = maxTimeoutMs;
    }

    /** Sets the client port, once it is bound. */
    void setPort(final int newPort)
    {
        port = newPort;
    }

    long uptimeMs()
    {
        return (System.nanoTime() - startNs) / 1_000_000;
    }

    private MemberAddresses members()
    {
        return MemberAddresses.parse(node.members());
    }

    private boolean isAlone()
    {
        return Long.bitCount(members().members()) == 1;
    }

    private boolean leads()
    {
        return node.leaderMemberId() == node.setup().memberId();
    }

    String role()
    {
        return node == null ? "observer" : isAlone() ? "standalone" : leads() ? "leader" : "follower";
    }

    /** The {@code mntr} figures that ZooKeeper reports only with several servers. Solr checks them on the leader. */
    Map<String, Object> ensemble()
    {
        final String role = role();
        final Map<String, Object> figures = new LinkedHashMap<>();
        if (role.equals("observer"))
        {
            figures.put("peer_state", "observing - broadcast");
        }
        else if (!role.equals("standalone"))
        {
            figures.put("peer_state", role.equals("leader") ? "leading - broadcast" : "following - broadcast");
            figures.put("quorum_size", Long.bitCount(members().members()));
        }
        if (role.equals("leader"))
        {
            // Synod's learners count as followers, because their gateways report the role "follower".
            final long followers = HEARD_PEER.matcher(node.metrics()).results()
                .filter(peer -> Integer.parseInt(peer.group(1)) != node.setup().memberId()).count();
            figures.put("learners", followers);
            figures.put("synced_followers", followers);
            figures.put("synced_non_voting_followers", 0);
            figures.put("synced_observers", 0);
            figures.put("pending_syncs", 0);
        }
        return figures;
    }

    /**
     * The members, one per line, in the format of {@code /zookeeper/config}. The election port is 0. Client addresses
     * are omitted, because each member knows only its own gateway. Empty without a local member and, as in ZooKeeper,
     * for a cluster of one.
     */
    String memberList()
    {
        final StringBuilder list = new StringBuilder();
        if (node != null && !isAlone())
        {
            members().forEach(member -> list.append("server.").append(member.memberId()).append('=')
                .append(member.endpoint()).append(":0:participant\n"));
        }
        return list.toString();
    }

    Map<String, Object> leader()
    {
        final Map<String, Object> facts = new LinkedHashMap<>();
        final int id = node == null ? -1 : node.leaderMemberId();
        final MemberAddress address = id >= 0 && members().contains(id) ? members().address(id) : null;
        facts.put("is_leader", node != null && leads());
        facts.put("leader_id", id);
        facts.put("leader_ip", address == null ? "" : address.host());
        return facts;
    }

    Map<String, Object> configuration()
    {
        final Map<String, Object> facts = new LinkedHashMap<>();
        final String directory = node == null ? "" : node.setup().dataDirectory().toAbsolutePath().toString();
        facts.put("client_port", port);
        facts.put("data_dir", directory);
        facts.put("data_log_dir", directory);
        facts.put("tick_time", TICK_MS);
        facts.put("max_client_cnxns", 0);
        facts.put("min_session_timeout", GatewayConfig.MIN_TIMEOUT_MS);
        facts.put("max_session_timeout", maxTimeoutMs);
        facts.put("server_id", node == null ? -1 : node.setup().memberId());
        facts.put("client_port_listen_backlog", ZooKeeperGateway.BACKLOG);
        return facts;
    }

    /** The sizes of the snapshots, which contain the tree, and of the log, in bytes. */
    Map<String, Object> directories()
    {
        final String metrics = node == null ? "" : node.metrics();
        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("datadir_size", metric("synod_snapshot_bytes", metrics));
        facts.put("logdir_size", metric("synod_journal_bytes", metrics));
        return facts;
    }

    private static long metric(final String name, final String metrics)
    {
        final Matcher line = Pattern.compile("(?m)^" + name + "(?:\\{.*})? (\\d+)").matcher(metrics);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }
}
