// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;

import static org.junit.jupiter.api.Assertions.assertFalse;

/** A program with jetcd, the Java client of etcd. */
final class JetcdProgram
{
    /** What it sees on an etcd. */
    static final List<String> SEEN = List.of(
        "put with old 1, found 2 at once, 2 keys",
        "txn true, then false",
        "watched PUT j/a=1", "watched PUT j/a=2 after 1", "watched PUT j/b=3", "watched DELETE j/a= after 2",
        "watched DELETE j/b= after 3",
        "kept alive for 100", "lives for 100 with 1 key", "watched PUT j/leased=x", "watched DELETE j/leased= after x",
        "locked j-lock/65", "locked j-lock/66",
        "leads: first", "elected j-vote/65", "leads: second", "elected j-vote/66");

    private final List<String> seen = new ArrayList<>();
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    private static ByteSequence bytes(final String text)
    {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private static <T> T of(final CompletableFuture<T> future) throws Exception
    {
        return future.get(30, TimeUnit.SECONDS);
    }

    private void awaitTold(final int count) throws InterruptedException
    {
        for (int i = 0; i < count; i++)
        {
            seen.add(String.valueOf(told.poll(20, TimeUnit.SECONDS)));
        }
    }

    List<String> run(final int port) throws Exception
    {
        // The keys of locks have the numbers of leases, which jetcd lets the server choose.
        try (Caller caller = new Caller(port))
        {
            caller.call("Lease/LeaseGrant TTL: 3600 ID: 101");
            caller.call("Lease/LeaseGrant TTL: 3600 ID: 102");
        }
        try (Client client = Client.builder().endpoints("http://127.0.0.1:" + port).build())
        {
            final KV keys = client.getKVClient();
            final long first = of(keys.put(bytes("j/a"), bytes("1"))).getHeader().getRevision();
            final Watch.Watcher watch = client.getWatchClient().watch(bytes("j/"),
                WatchOption.builder().isPrefix(true).withPrevKV(true).withRevision(first).build(),
                response -> response.getEvents().forEach(event -> told.add(text(event))));
            useKeys(keys, first);
            awaitTold(5);
            useLeases(client.getLeaseClient(), keys);
            awaitTold(2);
            watch.close();
            lock(client.getLockClient());
            elect(client.getElectionClient());
        }
        return seen;
    }

    private static String text(final WatchEvent event)
    {
        final ByteSequence old = event.getPrevKV() == null ? ByteSequence.EMPTY : event.getPrevKV().getValue();
        return "watched " + event.getEventType() + " " + event.getKeyValue().getKey() + "=" +
            event.getKeyValue().getValue() + (old.isEmpty() ? "" : " after " + old);
    }

    private void useKeys(final KV keys, final long first) throws Exception
    {
        final var second = of(keys.put(bytes("j/a"), bytes("2"), PutOption.builder().withPrevKV().build()));
        final var found = of(keys.get(bytes("j/a"))).getKvs().get(0);
        of(keys.put(bytes("j/b"), bytes("3")));
        seen.add("put with old " + second.getPrevKv().getValue() + ", found " + found.getValue() +
            (found.getModRevision() == first + 1 ? " at once, " : " later, ") +
            of(keys.get(bytes("j/"), GetOption.builder().isPrefix(true).withCountOnly(true).build())).getCount() +
            " keys");
        final Cmp isTwo = new Cmp(bytes("j/a"), Cmp.Op.EQUAL, CmpTarget.value(bytes("2")));
        final Op delete = Op.delete(bytes("j/a"), DeleteOption.DEFAULT);
        seen.add("txn " + of(keys.txn().If(isTwo).Then(delete).commit()).isSucceeded() + ", then " +
            of(keys.txn().If(isTwo).Then(delete).commit()).isSucceeded());
        of(keys.delete(bytes("j/"), DeleteOption.builder().isPrefix(true).build()));
    }

    private void useLeases(final Lease leases, final KV keys) throws Exception
    {
        final long lease = of(leases.grant(100)).getID();
        of(keys.put(bytes("j/leased"), bytes("x"), PutOption.builder().withLeaseId(lease).build()));
        seen.add("kept alive for " + of(leases.keepAliveOnce(lease)).getTTL());
        final var status = of(leases.timeToLive(lease, LeaseOption.builder().withAttachedKeys().build()));
        seen.add("lives for " + status.getGrantedTTL() + " with " + status.getKeys().size() + " key");
        of(leases.revoke(lease));
    }

    private void lock(final Lock locks) throws Exception
    {
        final CompletableFuture<LockResponse> first = locks.lock(bytes("j-lock"), 0x65);
        final ByteSequence key = of(first).getKey();
        seen.add("locked " + key);
        final CompletableFuture<LockResponse> second = locks.lock(bytes("j-lock"), 0x66);
        assertFalse(second.isDone());
        of(locks.unlock(key));
        seen.add("locked " + of(second).getKey());
    }

    private void elect(final Election elections) throws Exception
    {
        elections.observe(bytes("j-vote"), new Election.Listener()
        {
            @Override
            public void onNext(final LeaderResponse response)
            {
                told.add("leads: " + response.getKv().getValue());
            }

            @Override
            public void onError(final Throwable ex)
            {
                told.add(ex.toString());
            }

            @Override
            public void onCompleted()
            {
                // The client is closed at the end.
            }
        });
        final CampaignResponse first = of(elections.campaign(bytes("j-vote"), 0x65, bytes("first")));
        awaitTold(1);
        seen.add("elected " + first.getLeader().getKey());
        final CompletableFuture<CampaignResponse> second = elections.campaign(bytes("j-vote"), 0x66, bytes("second"));
        of(elections.resign(first.getLeader()));
        awaitTold(1);
        seen.add("elected " + of(second).getLeader().getKey());
    }
}
