// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import io.synod.store.Store;

/** etcd's Watch service. Keeps track of the open {@link WatchStream}s. */
final class WatchService extends WatchGrpc.WatchImplBase implements AutoCloseable
{
    final Store store;
    final LeaderWatch leader;
    final Access access;
    final Headers headers;
    private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();

    WatchService(final Store store, final LeaderWatch leader, final Access access, final Headers headers)
    {
        this.access = access;
        this.store = store;
        this.leader = leader;
        this.headers = headers;
    }

    void reportIdle()
    {
        streams.forEach(WatchStream::reportIdle);
    }

    @Override
    public StreamObserver<WatchRequest> watch(final StreamObserver<WatchResponse> observer)
    {
        final WatchStream stream = new WatchStream(this, (ServerCallStreamObserver<WatchResponse>)observer);
        streams.add(stream);
        return stream;
    }

    void onEnd(final WatchStream stream)
    {
        streams.remove(stream);
    }

    int streams()
    {
        return streams.size();
    }

    int watches()
    {
        return streams.stream().mapToInt(WatchStream::size).sum();
    }

    @Override
    public void close()
    {
        streams.forEach(WatchStream::close);
    }
}
