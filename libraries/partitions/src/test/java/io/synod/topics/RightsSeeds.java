// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.StateLimit;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogMachine;
import io.synod.client.catalog.CatalogClient;
import io.synod.client.catalog.CatalogLink;
import io.synod.protocol.AppendRequest;
import io.synod.server.LogScope;
import io.synod.server.RightsCheck;
import io.synod.server.Sender;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.StoreMachine;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupRights;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.RequestInbox;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.Party;

/**
 * A client with random grants ignores its library's checks, and sends every kind of request to a member's production
 * checks. What gets through must match the manual's table of grants, which this class states independently.
 */
public final class RightsSeeds
{
    /** Each name begins another, because a check that compares prefixes would confuse them. */
    private static final List<String> TOPICS = List.of("orders", "orders2", "orders/eu");
    private static final List<String> GROUPS = List.of("bill", "billing");
    private static final List<String> PREFIXES = List.of("*", "orders", "orders/", "orders/groups", "orders2/");
    private static final List<String> RIGHTS =
        List.of("append", "read", "administer", "append,read", "read,administer");

    private final List<String> grants;
    private final Sender sender;
    private final List<String> mistakes = new ArrayList<>();

    /** Both are null if the seed has found nothing. */
    public record Result(String failure, String invariant)
    {
    }

    private RightsSeeds(final Random random)
    {
        grants = Stream.generate(() -> drawGrant(random)).limit(1 + random.nextInt(4)).toList();
        sender = Sender.of(Party.client("app", Grants.parse(grants)));
    }

    public static Result run(final long seed)
    {
        final RightsSeeds run = new RightsSeeds(new Random(seed * 0x9E37_79B9_7F4A_7C15L));
        for (final String topic : TOPICS)
        {
            run.usePartition(topic);
            run.useGroups(topic);
            run.useCatalog(topic);
        }
        return run.mistakes.isEmpty() ? new Result(null, null) : new Result(run.grants + ": " + run.mistakes, "rights");
    }

    private static String drawGrant(final Random random)
    {
        return switch (random.nextInt(5))
        {
            case 0 -> "produce=" + pick(TOPICS, random);
            case 1 -> "consume=" + pick(TOPICS, random);
            case 2, 3 -> "consume=" + pick(TOPICS, random) + ":" + pick(GROUPS, random);
            default -> pick(RIGHTS, random) + "=" + pick(PREFIXES, random);
        };
    }

    private static String pick(final List<String> words, final Random random)
    {
        return words.get(random.nextInt(words.size()));
    }

    private boolean hasByPrefix(final String right, final String log)
    {
        return grants.stream().map(grant -> grant.split("=", -1)).anyMatch(parts ->
            parts[0].contains(right) && (parts[1].equals("*") || log.startsWith(parts[1])));
    }

    private boolean consumes(final String topic)
    {
        return grants.stream().anyMatch(grant -> (grant + ":").startsWith("consume=" + topic + ":"));
    }

    private void usePartition(final String topic)
    {
        final String log = topic + "/0";
        final Member member = new Member(LogScope.named(log), null);
        final boolean mayRead = hasByPrefix("read", log) || consumes(topic);
        expect(hasByPrefix("append", log) || grants.contains("produce=" + topic),
            member.acceptsCommand(new byte[1]), "produce to " + log);
        expect(mayRead, member.accepts(inbox -> inbox.onSubscribe(1, 1, 1)), "read " + log);
        expect(mayRead && hasByPrefix("administer", log),
            member.accepts(inbox -> inbox.onAskBackup(1, BackupKind.COPY, 1, 0, 1)), "back up " + log);
    }

    private void useGroups(final String topic)
    {
        final String log = topic + "/groups";
        final Member member =
            new Member(LogScope.named(log), StoreMachine.withHistory(1 << 20, GroupRights.foldersOf(log)).limit());
        final boolean seesAll = hasByPrefix("read", log);
        final boolean changesAll = seesAll && hasByPrefix("append", log);
        expect(seesAll, member.accepts(inbox -> inbox.onSubscribe(1, 1, 1)), "read " + log);
        expect(changesAll, member.acceptsCommand(StoreMachine.commandOf(Op.delete(KeyRange.prefix(GroupKeys.OFFSETS)))),
            "delete all offsets in " + log);
        for (final String group : GROUPS)
        {
            final boolean isOwn = grants.contains("consume=" + topic + ":" + group);
            final KeyRange offsets = new GroupKeys(group).offsets();
            expect(isOwn || seesAll, member.acceptsQuery(StoreMachine.commandOf(Op.list(offsets))),
                "show " + group + " in " + log);
            expect(isOwn || changesAll, member.acceptsCommand(StoreMachine.commandOf(Op.delete(offsets))),
                "reset " + group + " in " + log);
        }
    }

    private void useCatalog(final String topic)
    {
        final String log = topic + "/0";
        final Member member = new Member(LogScope.CATALOG, new CatalogMachine(new Catalog(), () -> {}).limit());
        final boolean isVisible = consumes(topic) || grants.contains("produce=" + topic) ||
            Stream.of("append", "read", "administer").anyMatch(right -> hasByPrefix(right, log));
        expect(isVisible, member.acceptsQuery(requestOf(client -> client.find(log).isDone())), "find " + log);
        expect(hasByPrefix("administer", log),
            member.acceptsCommand(requestOf(client -> client.create(log, LogOptions.defaults(), false).isDone())),
            "create " + log);
    }

    private void expect(final boolean isAllowed, final boolean isAccepted, final String what)
    {
        if (isAllowed != isAccepted)
        {
            mistakes.add((isAccepted ? "can " : "cannot ") + what);
        }
    }

    /** Returns the first request that a call sends to a catalog that never responds. */
    private static byte[] requestOf(final Predicate<CatalogClient> isDoneAtOnce)
    {
        final List<byte[]> sent = new ArrayList<>();
        final CatalogLink link = new CatalogLink()
        {
            @Override
            public CompletableFuture<byte[]> submit(final byte[] command)
            {
                sent.add(command);
                return new CompletableFuture<>();
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
            {
                return submit(query);
            }
        };
        if (isDoneAtOnce.test(new CatalogClient(link, () -> 1)))
        {
            throw new AssertionError("the client did not wait for the catalog");
        }
        return sent.get(0);
    }

    /** The checks in front of one log. */
    private final class Member
    {
        private final RequestInbox inbox;
        /** The arguments of the last request that got through. */
        private List<Object> passed;

        /** The limit is null for a log without a state machine. */
        Member(final LogScope scope, final StateLimit limit)
        {
            final RequestInbox log = (RequestInbox)Proxy.newProxyInstance(RightsSeeds.class.getClassLoader(),
                new Class<?>[] {RequestInbox.class}, (proxy, method, arguments) ->
                {
                    passed = List.of(arguments);
                    return method.getReturnType() == boolean.class ? true : null;
                });
            inbox = new RightsCheck(log, scope, () -> sender, new RightsCheck.Owners(connection -> 0, session -> 0),
                limit == null ? (caller, request, offset, length, refusals) -> request : limit::authorize,
                order -> {}, refusal -> {});
        }

        boolean accepts(final Consumer<RequestInbox> request)
        {
            passed = null;
            request.accept(inbox);
            return passed != null;
        }

        /** A state machine rejects a request by putting another in its place. */
        boolean acceptsCommand(final byte[] bytes)
        {
            final AppendRequest command = AppendRequest.of(1, 1, bytes);
            return accepts(to -> to.onAppend(1, command)) && passed.contains(command);
        }

        boolean acceptsQuery(final byte[] bytes)
        {
            final DirectBuffer query = new UnsafeBuffer(bytes);
            return accepts(to -> to.onAskMachine(1, 1, 0, query, 0, bytes.length)) && passed.contains(query);
        }
    }
}
