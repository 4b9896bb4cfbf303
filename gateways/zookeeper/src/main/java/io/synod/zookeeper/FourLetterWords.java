// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.synod.tree.Identity;

/** Answers ZooKeeper's four-letter words: the plain-text commands, such as {@code ruok}, of monitoring tools. */
record FourLetterWords(Clients clients, Reports reports, ServerFacts facts, AllowedWords allowed)
{
    private static final String HEADER = "Zookeeper version: " + Reports.RELEASE + "\n";
    /** The words that ZooKeeper answers only while it serves clients. */
    private static final Set<String> NEED_SERVING =
        Set.of("conf", "cons", "crst", "dirs", "dump", "hash", "mntr", "srst", "srvr", "stat", "wchc", "wchp", "wchs");

    /** Returns the response to a word. It includes only the paths that a caller with these identities may see. */
    String answer(final String word, final List<Identity> caller)
    {
        if (allowed.refuses(word))
        {
            return AllowedWords.refusalOf(word) + "\n";
        }
        return NEED_SERVING.contains(word) && !clients.isServing() ? Reports.NOT_SERVING + "\n" :
            answerOf(word, caller);
    }

    private String answerOf(final String word, final List<Identity> caller)
    {
        return switch (word)
        {
            case "ruok" -> "imok";
            case "isro" -> clients.isServing() ? "rw" : "null";
            // The trace mask is 0, because nothing is traced.
            case "gtmk" -> "0";
            // There is no hash to report: members compare their trees automatically, and a member that differs stops.
            case "hash" -> "";
            case "conf" -> configuration();
            case "envi" -> "Environment:\n" + lines(reports.environment(), "=");
            case "dirs" -> lines(facts.directories(), ": ");
            case "srvr" -> HEADER + server();
            case "stat" -> HEADER + "Clients:\n" + connections(Connection::traffic) + "\n" + server();
            case "cons" -> connections(Connection::figures) + "\n";
            case "dump" -> sessions(caller);
            case "wchs" -> watches();
            case "wchc" -> groups(reports.watchedPaths(caller), FourLetterWords::hex, String::valueOf) + "\n";
            case "wchp" -> groups(reports.watchingSessions(caller), String::valueOf, FourLetterWords::hex) + "\n";
            case "mntr" -> reports.monitor().entrySet().stream()
                .map(entry -> "zk_" + entry.getKey() + "\t" + entry.getValue() + "\n").collect(Collectors.joining());
            case "srst" ->
            {
                clients.counts.reset();
                yield "Server stats reset.\n";
            }
            case "crst" ->
            {
                clients.all().forEach(connection -> connection.stats.reset());
                yield "Connection stats reset.\n";
            }
            default -> word + " is not supported: try ruok, srvr, stat, mntr, conf, cons, dirs, dump, envi, isro, " +
                "wchs, wchc, wchp, crst or srst\n";
        };
    }

    private static String lines(final Map<String, Object> figures, final String between)
    {
        return figures.entrySet().stream().map(entry -> entry.getKey() + between + entry.getValue() + "\n")
            .collect(Collectors.joining());
    }

    private String configuration()
    {
        final Map<String, Object> config = facts.configuration();
        final Map<String, Object> sizes = facts.directories();
        final Map<String, Object> lines = new LinkedHashMap<>();
        lines.put("clientPort", reports.isEncrypted ? -1 : config.get("client_port"));
        lines.put("secureClientPort", reports.isEncrypted ? config.get("client_port") : -1);
        // A gateway without a member has no directory, and Solr reports an empty value as an error.
        final Object directory = "".equals(config.get("data_dir")) ? "none" : config.get("data_dir");
        lines.put("dataDir", directory);
        lines.put("dataDirSize", sizes.get("datadir_size"));
        lines.put("dataLogDir", directory);
        lines.put("dataLogSize", sizes.get("logdir_size"));
        lines.put("tickTime", config.get("tick_time"));
        lines.put("maxClientCnxns", config.get("max_client_cnxns"));
        lines.put("minSessionTimeout", config.get("min_session_timeout"));
        lines.put("maxSessionTimeout", config.get("max_session_timeout"));
        lines.put("clientPortListenBacklog", config.get("client_port_listen_backlog"));
        lines.put("serverId", config.get("server_id"));
        final String members = facts.memberList();
        return lines(lines, "=") + (members.isEmpty() ? "" : "membership: \n" + members);
    }

    private String connections(final Function<Connection, Map<String, Object>> figures)
    {
        return clients.all().stream().map(figures).map(FourLetterWords::connection).collect(Collectors.joining());
    }

    /** Formats one connection as ZooKeeper does. Session and transaction ids are hexadecimal. */
    private static String connection(final Map<String, Object> figures)
    {
        final StringBuilder line = new StringBuilder(" /").append(figures.get("remote_socket_address"))
            .append('[').append(figures.get("interest_ops")).append("](queued=")
            .append(figures.get("outstanding_requests")).append(",recved=").append(figures.get("packets_received"))
            .append(",sent=").append(figures.get("packets_sent"));
        if (figures.get("session_id") instanceof Long session && session != 0)
        {
            line.append(",sid=").append(hex(session)).append(",lop=").append(figures.get("last_operation"))
                .append(",est=").append(figures.get("established")).append(",to=")
                .append(figures.get("session_timeout"));
            if ((long)figures.get("last_cxid") >= 0)
            {
                line.append(",lcxid=").append(hex(figures.get("last_cxid")));
            }
            line.append(",lzxid=").append(hex(figures.get("last_zxid"))).append(",lresp=")
                .append(figures.get("last_response_time")).append(",llat=").append(figures.get("last_latency"))
                .append(",minlat=").append(figures.get("min_latency")).append(",avglat=")
                .append(figures.get("avg_latency")).append(",maxlat=").append(figures.get("max_latency"));
        }
        return line.append(")\n").toString();
    }

    private static String hex(final Object number)
    {
        return "0x" + Long.toHexString((long)number);
    }

    private String server()
    {
        final Map<String, Object> stats = reports.serverStats();
        return "Latency min/avg/max: " + stats.get("min_latency") + "/" + stats.get("avg_latency") + "/" +
            stats.get("max_latency") + "\nReceived: " + stats.get("packets_received") + "\nSent: " +
            stats.get("packets_sent") + "\nConnections: " + stats.get("num_alive_client_connections") +
            "\nOutstanding: " + stats.get("outstanding_requests") + "\nZxid: " +
            hex(stats.get("last_processed_zxid")) + "\nMode: " + stats.get("server_state") + "\nNode count: " +
            reports.nodeCount() + "\n";
    }

    /** Lists the sessions that are connected here, and the ephemeral nodes of all sessions. */
    private String sessions(final List<Identity> caller)
    {
        final List<Connection> connected =
            clients.all().stream().filter(connection -> connection.session() != 0).toList();
        final StringBuilder text = new StringBuilder("SessionTracker dump:\nGlobal Sessions(")
            .append(connected.size()).append("):\n");
        connected.forEach(connection -> text.append(hex(connection.session())).append('\t')
            .append(connection.figures().get("session_timeout")).append("ms\n"));
        final Map<Long, List<String>> ephemerals = reports.ephemerals(caller);
        text.append("ephemeral nodes dump:\nSessions with Ephemerals (").append(ephemerals.size()).append("):\n");
        text.append(groups(ephemerals, session -> hex(session) + ":", String::valueOf));
        return text.append("Connections dump:\n").append(connections(Connection::traffic)).toString();
    }

    private String watches()
    {
        final Map<String, Object> summary = reports.watchSummary();
        return summary.get("num_connections") + " connections watching " + summary.get("num_paths") +
            " paths\nTotal watches:" + summary.get("num_total_watches") + "\n";
    }

    /** Formats each key on a line, followed by its values on indented lines. */
    private static <K, V> String groups(
        final Map<K, List<V>> groups, final Function<K, String> formatKey, final Function<V, String> formatValue)
    {
        final StringBuilder text = new StringBuilder();
        groups.forEach((key, values) ->
        {
            text.append(formatKey.apply(key)).append('\n');
            values.forEach(value -> text.append('\t').append(formatValue.apply(value)).append('\n'));
        });
        return text.toString();
    }
}
