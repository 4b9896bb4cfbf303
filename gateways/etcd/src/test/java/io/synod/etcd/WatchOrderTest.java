// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

/** A watch sees the changes that its connection requests after it, even if the client does not wait for the watch. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
@Tag("once")
class WatchOrderTest
{
    private static final int TRIES = 150;
    private static final int WATCHES = 100;

    @TempDir
    private static Path directory;
    private static SynodServer server;

    @BeforeAll
    static void start() throws Exception
    {
        server = SynodServer.start(directory);
    }

    @AfterAll
    static void stop()
    {
        server.close();
    }

    @Test
    void jetcdSeesADeleteThatFollowsItsWatchAtOnce() throws Exception
    {
        final List<Integer> missed = new ArrayList<>();
        try (Client client = Client.builder().endpoints("http://127.0.0.1:" + server.port()).build())
        {
            for (int i = 0; i < TRIES; i++)
            {
                if (!seesDelete(client, ByteSequence.from("key" + i, StandardCharsets.UTF_8)))
                {
                    missed.add(i);
                }
            }
        }
        assertEquals(List.of(), missed, "the tries whose watch started after the delete");
    }

    private static boolean seesDelete(final Client client, final ByteSequence key) throws Exception
    {
        final BlockingQueue<io.etcd.jetcd.watch.WatchResponse> responses = new LinkedBlockingQueue<>();
        client.getKVClient().put(key, key).get();
        final Watch.Watcher watcher =
            client.getWatchClient().watch(key, WatchOption.builder().withCreateNotify(true).build(), responses::add);
        try (watcher)
        {
            final long deleted = client.getKVClient().delete(key).get().getHeader().getRevision();
            return responses.take().getHeader().getRevision() < deleted &&
                responses.take().getEvents().get(0).getEventType() == WatchEvent.EventType.DELETE;
        }
    }

    @Test
    void everyWatchOfABurstSeesThePutThatFollows() throws Exception
    {
        final BlockingQueue<Object> responses = new LinkedBlockingQueue<>();
        final ByteString key = ByteString.copyFromUtf8("burst");
        try (Caller caller = new Caller(server.port()))
        {
            final KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(caller.channel());
            final PutRequest put = PutRequest.newBuilder().setKey(key).build();
            final long before = keys.put(put).getHeader().getRevision();
            final StreamObserver<WatchRequest> stream = WatchGrpc.newStub(caller.channel()).watch(into(responses));
            for (int i = 0; i < WATCHES; i++)
            {
                stream.onNext(
                    WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder().setKey(key)).build());
            }
            final long after = keys.put(put).getHeader().getRevision();
            int events = 0;
            while (events < WATCHES)
            {
                final WatchResponse response = assertInstanceOf(WatchResponse.class, responses.take());
                assertEquals(response.getCreated() ? before : after, response.getHeader().getRevision(),
                    response::toString);
                events += response.getEventsCount();
            }
        }
    }

    private static StreamObserver<WatchResponse> into(final BlockingQueue<Object> responses)
    {
        return new StreamObserver<>()
        {
            @Override
            public void onNext(final WatchResponse response)
            {
                responses.add(response);
            }

            @Override
            public void onError(final Throwable ex)
            {
                responses.add(ex);
            }

            @Override
            public void onCompleted()
            {
                responses.add("completed");
            }
        };
    }
}
