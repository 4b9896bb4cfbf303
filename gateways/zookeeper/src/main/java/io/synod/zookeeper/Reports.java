// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

import io.synod.node.SynodNode;
import io.synod.tree.Identity;
import io.synod.tree.TreeView;

/**
 * The read-only reports for operators, with the command and field names of ZooKeeper's admin server. Only the
 * connection thread uses this class.
 */
final class Reports
{
    /** The reported version: the ZooKeeper version that tools check, followed by Synod's version. */
    static final String RELEASE = "3.9.6-synod-" + SynodNode.gatewayTools().release();

    /** ZooKeeper's error message for a server that is not serving. Health checks match this exact text. */
    static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    private static final Set<String> PROBES = Set.of("ruok", "isro", "srvr", "mntr");

    /**
     * One report, which may have several names. The first name is used in listings, and the last is the four-letter
     * word that is checked against the allow list. The content depends on the caller's identities.
     */
    private record Report(List<String> names, Function<List<Identity>, Map<String, Object>> content)
    {
        private Report(final String names, final Function<List<Identity>, Map<String, Object>> content)
        {
            this(Arrays.asList(names.split(" ")), content);
        }

        private String word()
        {
            final String last = names.get(names.size() - 1);
            // ZooKeeper has no four-letter word for the report "leader". Use "conf", which reveals the same addresses.
            return last.equals("lead") ? "conf" : last;
        }
    }

    private final List<Report> all;
    private final Clients clients;
    private final ServerFacts facts;
    final boolean isEncrypted;
    private final AllowedWords allowed;

    Reports(final Clients clients, final ServerFacts facts, final GatewayConfig config)
    {
        this.clients = clients;
        this.facts = facts;
        isEncrypted = config.tls != null;
        allowed = config.allowedWords;
        all = List.of(
            new Report("configuration config conf", caller -> facts.configuration()),
            new Report("connections cons", caller -> connections(Connection::figures)),
            new Report("dirs", caller -> facts.directories()),
            new Report("dump", caller -> Map.of("session_id_to_ephemeral_paths", withTextKeys(ephemerals(caller)))),
            new Report("environment env envi", caller -> environment()),
            new Report("is_read_only isro", caller -> Map.of("read_only", false)),
            new Report("leader lead", caller -> facts.leader()),
            new Report("monitor mntr", caller -> monitor()),
            new Report("ruok", caller -> Map.of()),
            new Report("server_stats srvr", caller -> server()),
            new Report("stats stat", caller -> serverAndConnections()),
            new Report("watch_summary wchs", caller -> watchSummary()),
            new Report("watches wchc",
                caller -> Map.of("session_id_to_watched_paths", withTextKeys(watchedPaths(caller)))),
            new Report("watches_by_path wchp", caller -> Map.of("path_to_session_ids", watchingSessions(caller))));
    }

    List<String> names()
    {
        return all.stream().map(report -> report.names().get(0)).toList();
    }

    /** Whether a command of the admin server shows only health and counts. */
    boolean isProbe(final String name)
    {
        return all.stream().anyMatch(report -> report.names().contains(name) && PROBES.contains(report.word()));
    }

    /** Runs a command of the admin server. The answer has the command's name, and an error that is null on success. */
    Map<String, Object> answer(final String name, final List<Identity> caller)
    {
        clients.treeChannel.catchUp();
        clients.onBatchEnd();
        final Map<String, Object> answer = new LinkedHashMap<>();
        final Report report = all.stream().filter(next -> next.names().contains(name)).findFirst().orElse(null);
        final String error = report == null ? "Unknown command: " + name : refusalOf(report.word());
        if (error == null)
        {
            answer.putAll(report.content().apply(caller));
        }
        answer.put("command", report == null ? name : report.names().get(0));
        answer.put("error", error);
        return answer;
    }

    /** Returns the error text if the command with this four-letter word is refused, or null if it may run. */
    private String refusalOf(final String word)
    {
        if (allowed.refuses(word))
        {
            return AllowedWords.refusalOf(word);
        }
        return word.equals("envi") || clients.isServing() ? null : NOT_SERVING;
    }

    private Map<String, Object> connections(final Function<Connection, Map<String, Object>> figures)
    {
        final List<Map<String, Object>> connections = clients.all().stream().map(figures).toList();
        final Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("connections", isEncrypted ? List.of() : connections);
        answer.put("secure_connections", isEncrypted ? connections : List.of());
        return answer;
    }

    private static Map<String, Object> withTextKeys(final Map<Long, List<String>> bySession)
    {
        final Map<String, Object> answer = new LinkedHashMap<>();
        bySession.forEach((session, paths) -> answer.put(session.toString(), paths));
        return answer;
    }

    private boolean isVisible(final String path, final List<Identity> caller)
    {
        final TreeView view = clients.treeChannel.view();
        return view != null && view.isVisible(path, caller);
    }

    private void putVisible(
        final Map<Long, List<String>> bySession,
        final long session,
        final Collection<String> paths,
        final List<Identity> caller)
    {
        final List<String> visible = paths.stream().filter(path -> isVisible(path, caller)).sorted().toList();
        if (!visible.isEmpty())
        {
            bySession.put(session, visible);
        }
    }

    /** The ephemeral nodes that the caller may see, by session. */
    Map<Long, List<String>> ephemerals(final List<Identity> caller)
    {
        final Map<Long, List<String>> answer = new LinkedHashMap<>();
        final TreeView view = clients.treeChannel.view();
        if (view != null)
        {
            view.ephemerals().forEach((session, paths) -> putVisible(answer, session, paths, caller));
        }
        return answer;
    }

    Map<String, Object> environment()
    {
        final Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("zookeeper.version", RELEASE);
        for (final String name : List.of("java.version", "java.vendor", "os.name", "os.arch", "os.version"))
        {
            answer.put(name, System.getProperty(name));
        }
        return answer;
    }

    Map<String, Object> monitor()
    {
        final ServerCounts counts = clients.counts;
        final TreeView view = clients.treeChannel.view();
        final Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("version", RELEASE);
        answer.put("server_state", facts.role());
        answer.putAll(facts.ensemble());
        answer.put("avg_latency", counts.averageLatency());
        answer.put("max_latency", counts.maxLatency());
        answer.put("min_latency", counts.minLatency());
        answer.put("packets_received", counts.received());
        answer.put("packets_sent", counts.sent());
        answer.put("num_alive_connections", clients.all().size());
        answer.put("outstanding_requests", clients.treeChannel.waiting());
        answer.put("watch_count", clients.watches.size());
        answer.put("uptime", facts.uptimeMs());
        if (view != null)
        {
            answer.put("znode_count", view.nodeCount());
            answer.put("ephemerals_count", view.ephemeralCount());
            answer.put("approximate_data_size", view.size());
        }
        return answer;
    }

    Map<String, Object> serverStats()
    {
        final ServerCounts counts = clients.counts;
        final TreeView view = clients.treeChannel.view();
        final Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("min_latency", counts.minLatency());
        answer.put("avg_latency", counts.averageLatency());
        answer.put("max_latency", counts.maxLatency());
        answer.put("packets_received", counts.received());
        answer.put("packets_sent", counts.sent());
        answer.put("num_alive_client_connections", clients.all().size());
        answer.put("outstanding_requests", clients.treeChannel.waiting());
        answer.put("last_processed_zxid", view == null ? 0 : view.zxid());
        answer.put("server_state", facts.role());
        answer.put("uptime", facts.uptimeMs());
        return answer;
    }

    private Map<String, Object> server()
    {
        final Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("version", RELEASE);
        answer.put("read_only", false);
        answer.put("server_stats", serverStats());
        answer.put("node_count", nodeCount());
        return answer;
    }

    private Map<String, Object> serverAndConnections()
    {
        final Map<String, Object> answer = server();
        answer.putAll(connections(Connection::traffic));
        return answer;
    }

    long nodeCount()
    {
        final TreeView view = clients.treeChannel.view();
        return view == null ? 0 : view.nodeCount();
    }

    /** Counts the data watches. As in ZooKeeper, none of the three watch reports includes child watches. */
    Map<String, Object> watchSummary()
    {
        final WatchTable watches = clients.watches.data;
        final Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("num_connections", watches.watcherCount());
        answer.put("num_paths", watches.pathCount());
        answer.put("num_total_watches", watches.size());
        return answer;
    }

    /** The watched paths that the caller may see, by session. */
    Map<Long, List<String>> watchedPaths(final List<Identity> caller)
    {
        final Map<Long, List<String>> answer = new LinkedHashMap<>();
        clients.watches.data.forEachWatcher(
            (watcher, paths) -> putVisible(answer, watcher.session(), paths, caller));
        return answer;
    }

    /** The watching sessions, by path. Only paths that the caller may see are included. */
    Map<String, List<Long>> watchingSessions(final List<Identity> caller)
    {
        final Map<String, List<Long>> answer = new TreeMap<>();
        clients.watches.data.forEachPath((path, watchers) ->
        {
            if (isVisible(path, caller))
            {
                answer.put(path, watchers.stream().map(Connection::session).sorted().toList());
            }
        });
        return answer;
    }
}
