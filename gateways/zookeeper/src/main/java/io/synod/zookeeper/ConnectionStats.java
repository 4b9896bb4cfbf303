// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/** The statistics of one connection, for operators. */
final class ConnectionStats
{
    private final String address;
    private final ServerCounts all;
    private final ServerCounts own = new ServerCounts();
    private final long establishedMs = System.currentTimeMillis();
    private String lastOperation;
    private long lastXid;
    private long lastZxid;
    private long lastAnswerMs;
    private long lastLatencyMs;

    /** Creates statistics that are also added to {@code all}, the gateway's totals. */
    ConnectionStats(final SocketAddress address, final ServerCounts all)
    {
        this.address = String.valueOf(address);
        this.all = all;
        reset();
    }

    void reset()
    {
        own.reset();
        lastOperation = "NA";
        lastXid = -1;
        lastZxid = -1;
        lastAnswerMs = 0;
        lastLatencyMs = 0;
    }

    void onReceived()
    {
        own.onReceived();
        all.onReceived();
    }

    void onSent()
    {
        own.onSent();
        all.onSent();
    }

    void onAnswer(final int type, final int xid, final long zxid, final long tookNs)
    {
        own.onAnswer(tookNs);
        all.onAnswer(tookNs);
        lastOperation = OpCode.nameOf(type);
        lastXid = xid;
        lastZxid = zxid;
        lastAnswerMs = System.currentTimeMillis();
        lastLatencyMs = tookNs / 1_000_000;
    }

    /** The traffic figures, under the names that ZooKeeper's admin server uses. */
    Map<String, Object> traffic(final int queued)
    {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("remote_socket_address", address.substring(address.indexOf('/') + 1));
        figures.put("interest_ops", 1);
        figures.put("outstanding_requests", queued);
        figures.put("packets_received", own.received());
        figures.put("packets_sent", own.sent());
        return figures;
    }

    /** The traffic figures and the session's figures. */
    Map<String, Object> all(final int queued, final long session, final int timeoutMs)
    {
        final Map<String, Object> figures = traffic(queued);
        figures.put("session_id", session);
        figures.put("last_operation", lastOperation);
        figures.put("established", establishedMs);
        figures.put("session_timeout", timeoutMs);
        figures.put("last_cxid", lastXid);
        figures.put("last_zxid", lastZxid);
        figures.put("last_response_time", lastAnswerMs);
        figures.put("last_latency", lastLatencyMs);
        figures.put("min_latency", own.minLatency());
        figures.put("avg_latency", (long)own.averageLatency());
        figures.put("max_latency", own.maxLatency());
        return figures;
    }
}
