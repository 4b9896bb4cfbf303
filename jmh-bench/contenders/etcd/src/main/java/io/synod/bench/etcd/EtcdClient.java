// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.etcd;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import org.agrona.DirectBuffer;

import io.synod.bench.system.AsyncClient;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;

/**
 * The benchmark's etcd client. It writes one key repeatedly, without waiting for responses. Options make it read that
 * key instead, or write the {@link WatchedKeys} in turn.
 */
final class EtcdClient extends AsyncClient
{
    /** The name of the option that sets the number of watched keys. With 0, there is one key and no watcher. */
    private static final String WATCHERS = "bench.watchers";
    private static final int LIMIT = 1 << 14;
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final ByteSequence KEY = ByteSequence.from("bench", StandardCharsets.US_ASCII);

    private final io.etcd.jetcd.Client client;
    private final KV store;
    private final boolean isReading;
    /** Null without watchers. */
    private final WatchedKeys watched;

    EtcdClient(final ClusterSetup setup) throws Exception
    {
        super(LIMIT);
        final int leaderId = awaitLeader(setup);
        // List the leader first: the client uses the first server that responds, and a follower would add a hop.
        final String servers = IntStream.range(0, setup.members())
            .map(i -> (leaderId + i) % setup.members())
            .mapToObj(id -> setup.address(id, 0))
            .collect(Collectors.joining(","));
        client = io.etcd.jetcd.Client.builder().target("ip:///" + servers).loadBalancerPolicy("pick_first").build();
        store = client.getKVClient();
        isReading = Boolean.parseBoolean(setup.options().get(Contender.READS));
        store.put(KEY, KEY).get(1, TimeUnit.MINUTES);
        final int watchers = Integer.parseInt(setup.options().getOrDefault(WATCHERS, "0"));
        watched = watchers == 0 ? null : new WatchedKeys(client, watchers);
    }

    private static int awaitLeader(final ClusterSetup setup) throws TimeoutException
    {
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (System.nanoTime() - deadlineNs < 0)
        {
            for (int id = 0; id < setup.members(); id++)
            {
                if (new EtcdStatus(EtcdContender.url(setup, id, 0)).isLeader())
                {
                    return id;
                }
            }
        }
        throw new TimeoutException("no leader");
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (watched != null && !watched.isReady() || !begin())
        {
            return false;
        }
        if (isReading)
        {
            follow(number, store.get(KEY));
            return true;
        }
        final ByteSequence bytes = ByteSequence.from(Client.copyOf(command, length));
        follow(number, watched == null ? store.put(KEY, bytes) : watched.put(bytes));
        return true;
    }

    @Override
    public void close()
    {
        client.close();
    }
}
