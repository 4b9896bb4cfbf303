// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import org.apache.kafka.common.protocol.Errors;

import io.synod.LogOptions;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.kafka.groups.GroupSeeds.Result;
import io.synod.kafka.groups.ProducerRequests.Call;
import io.synod.kafka.groups.ProducerRequests.Input;
import io.synod.kafka.protocol.Disconnect;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Session;
import io.synod.kafka.transactions.Permit;
import io.synod.simulation.LogsHost;
import io.synod.spi.ReservedProperties;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.support.Causes;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.TransactionKeys;

import static org.apache.kafka.common.protocol.Errors.CONCURRENT_TRANSACTIONS;
import static org.apache.kafka.common.protocol.Errors.COORDINATOR_LOAD_IN_PROGRESS;
import static org.apache.kafka.common.protocol.Errors.INVALID_PRODUCER_EPOCH;
import static org.apache.kafka.common.protocol.Errors.INVALID_PRODUCER_ID_MAPPING;
import static org.apache.kafka.common.protocol.Errors.INVALID_TXN_STATE;
import static org.apache.kafka.common.protocol.Errors.NETWORK_EXCEPTION;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.NOT_COORDINATOR;
import static org.apache.kafka.common.protocol.Errors.NOT_LEADER_OR_FOLLOWER;
import static org.apache.kafka.common.protocol.Errors.PRODUCER_FENCED;
import static org.apache.kafka.common.protocol.Errors.UNSTABLE_OFFSET_COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Fixed schedules in virtual time, for the rules that {@link TransactionSeeds} meets rarely or never. */
public final class TransactionScripts
{
    static final Map<String, Function<TransactionScripts, Step>> ALL = new TreeMap<>(Map.ofEntries(
        Map.entry("an abandoned commit fails in a later term", TransactionScripts::lateCommitInLaterTerm),
        Map.entry("an abandoned commit fails after an abandoned init", TransactionScripts::lateCommitAfterLateInit),
        Map.entry("abandoned offsets do not enter the next transaction", TransactionScripts::lateOffsets),
        Map.entry("offsets need their group in the transaction", TransactionScripts::offsetsWithoutGroup),
        Map.entry("a later commit or deletion wins over a transaction's offset", TransactionScripts::supersededOffsets),
        Map.entry("of two transactions, the offset that was sent last wins", TransactionScripts::rivalOffsets),
        Map.entry("a group is held until its offsets are stored", TransactionScripts::heldGroup),
        Map.entry("a new term releases a group", TransactionScripts::inheritedHold),
        Map.entry("the store is protected before it has a decision", TransactionScripts::protectedStore),
        Map.entry("a commit that races a transaction's end is repeated", TransactionScripts::racingOffsets),
        Map.entry("KafkaJS commits at once in a later term", TransactionScripts::clientWithoutRetries),
        Map.entry("a request on a closed connection has no effect", TransactionScripts::closedConnection),
        Map.entry("a deposed coordinator fences nobody", TransactionScripts::deposedCoordinator),
        Map.entry("a deposed coordinator aborts nothing", TransactionScripts::deposedSearch),
        Map.entry("a restored transaction ends where it was lost", TransactionScripts::lostPartitionList),
        Map.entry("a restore fences a producer in its partitions too", TransactionScripts::batchAfterRestore),
        Map.entry("a lost transaction's late batch is aborted", TransactionScripts::lateBatchAfterSearch),
        Map.entry("a restored commit does not move its group back", TransactionScripts::restoredCommit),
        Map.entry("a marker that is cut off is replaced", TransactionScripts::lostMarker),
        Map.entry("offsets wait for a commit that may be repeated", TransactionScripts::repeatedOffsets),
        Map.entry("offsets wait until a commit is stored as closed", TransactionScripts::unstoredClose),
        Map.entry("a marker waits for a slow fence", TransactionScripts::slowFence),
        Map.entry("without space for a fence, a late batch is aborted", TransactionScripts::noFence),
        Map.entry("a batch needs its partition and a recent permit", TransactionScripts::permits),
        Map.entry("a backup delays commits for a limited time", TransactionScripts::pause),
        Map.entry("a failover extends a transaction's timeout once", TransactionScripts::failoverGrace),
        Map.entry("the last epoch leads to a new producer id", TransactionScripts::lastEpoch)));

    private static final String ID = "id";
    private static final int TIMEOUT_MS = 60_000;
    private static final Input INPUT = new Input(SimulatedMembership.EMPTY_GROUP, 0);

    /** A part of a script. It begins when the previous one has completed. */
    @FunctionalInterface
    interface Step
    {
        CompletableFuture<?> run();
    }

    private final LogsHost host;
    private final ModelTopic topic;
    private final Store store;
    private TransactionalGateway gateway;
    private Session session = ProducerRequests.connect();
    private ProducerRequests producer = ProducerRequests.of(ID, TIMEOUT_MS);
    /** What a script has put aside. */
    private TransactionalGateway oldGateway;
    private Session oldSession;
    private ProducerRequests oldProducer;
    private Permit oldPermit;
    private long noted;

    private TransactionScripts(final LogsHost host)
    {
        this.host = host;
        topic = ModelTopic.of(host);
        store = Store.on(host.logs().log(GatewayStore.LOG_NAME), host.executor(), host.clock());
        startGateway();
    }

    /** Runs all scripts, for a mutant. */
    public static Result run(final long seed)
    {
        return ALL.keySet().stream().flatMap(name -> failureOf(name, seed).stream()).findFirst()
            .map(failure -> new Result(failure, "script")).orElse(new Result(null, null));
    }

    static Optional<String> failureOf(final String name, final long seed)
    {
        return TransactionSeeds.logs().withoutConsensus().withoutFaults()
            .atStart(host -> ALL.get(name).apply(new TransactionScripts(host)).run()).findFailure(seed)
            .map(failure -> name + ": " + failure);
    }

    /** KAFKA-17754, with a coordinator that has forgotten on which connection the client has retried. */
    private Step lateCommitInLaterTerm()
    {
        return steps(init(), add(0), act(this::reconnect), expect(NONE, () -> producer.end(true)), add(0),
            produce(0, NONE), act(this::failOver),
            () -> check(COORDINATOR_LOAD_IN_PROGRESS, send(gateway, oldSession, producer.end(true))),
            expect(COORDINATOR_LOAD_IN_PROGRESS, () -> producer.end(false)), expect(NONE, () -> producer.end(false)),
            sleep(1000), outcome(0, false));
    }

    private Step lateCommitAfterLateInit()
    {
        final Session first = ProducerRequests.connect();
        return steps(init(), act(() -> oldProducer = producer), act(this::reconnect), init(), add(0),
            act(this::reconnect), expect(NONE, () -> producer.end(true)), add(0),
            () -> check(NONE, send(gateway, first, oldProducer.init())),
            () -> check(NETWORK_EXCEPTION, send(gateway, oldSession, producer.end(true))));
    }

    private Step lateOffsets()
    {
        return steps(init(), add(0), act(this::reconnect), sendOffset(5), expect(NONE, () -> producer.end(false)),
            addGroup(),
            () -> check(NETWORK_EXCEPTION, send(gateway, oldSession, producer.sendOffset(INPUT, 5, "", -1))),
            expect(NONE, () -> producer.end(true)), sleep(1000), stableOffset(0));
    }

    private Step offsetsWithoutGroup()
    {
        return steps(init(), sendOffset(5), expect(NONE, () -> producer.end(false)), add(0),
            expect(INVALID_TXN_STATE, () -> producer.sendOffset(INPUT, 5, "", -1)),
            expect(NONE, () -> producer.end(true)), sleep(1000), stableOffset(0));
    }

    private Step supersededOffsets()
    {
        final Step commit = steps(expect(NONE, () -> producer.end(true)), sleep(1000));
        return steps(init(), sendOffset(5), expect(NONE, () -> ProducerRequests.commitOffset(INPUT, 9, "", -1)), commit,
            stableOffset(9), sendOffset(12), expect(NONE, () -> ProducerRequests.commitOffset(INPUT, 13, "", -1)),
            sendOffset(14), commit, stableOffset(14),
            sendOffset(15), expect(NONE, () -> ProducerRequests.deleteGroup(INPUT.group())), commit, stableOffset(0));
    }

    private Step rivalOffsets()
    {
        oldProducer = ProducerRequests.of("other", TIMEOUT_MS);
        final Step swap = act(() ->
        {
            final ProducerRequests other = oldProducer;
            oldProducer = producer;
            producer = other;
        });
        final Step commit = steps(expect(NONE, () -> producer.end(true)), sleep(1000));
        return steps(act(() -> session.software("")), init(), swap, init(),
            sendOffset(9), swap, sendOffset(5), act(this::failOver), commit, swap, commit, stableOffset(5),
            sendOffset(11), swap, sendOffset(12), swap, commit, swap, commit, stableOffset(12),
            sendOffset(13), swap, sendOffset(14), expect(NONE, () -> producer.end(false)), sleep(1000), swap, commit,
            stableOffset(13));
    }

    /** No coordinator runs for longer than any lease. */
    private Step heldGroup()
    {
        return steps(init(), sendOffset(5), sleep(3000), isHeld(true), act(() -> gateway.coordinator.close()),
            sleep(40_000), isHeld(true), act(this::startGateway), sleep(3000), isHeld(true),
            expect(COORDINATOR_LOAD_IN_PROGRESS, () -> producer.end(true)), expect(NONE, () -> producer.end(true)),
            sleep(2000), isHeld(false), stableOffset(5));
    }

    private Step inheritedHold()
    {
        return steps(init(), sendOffset(5), expect(NONE, () -> producer.end(false)), sleep(100), isHeld(true),
            act(this::failOver), sleep(3000), isHeld(false));
    }

    private Step isHeld(final boolean expected)
    {
        final Store groups = Store.on(host.logs().log(TransactionSeeds.INPUT.groups()), host.executor(), host.clock());
        return () -> groups.get(new GroupKeys(INPUT.group()).hold())
            .thenAccept(key -> assertEquals(expected, key.isPresent()));
    }

    /** The second term finds a store with transactions that is not protected. */
    private Step protectedStore()
    {
        final Step isProtected = act(() -> assertTrue(ReservedProperties.hasDecisions(topic.storeOptions)));
        return steps(init(), isProtected, act(() -> topic.storeOptions = LogOptions.defaults()), act(this::failOver),
            sleep(3000), isProtected);
    }

    private Step racingOffsets()
    {
        final Supplier<Call<?>> plain = () -> ProducerRequests.commitOffset(INPUT, 9, "", -1);
        return steps(init(), sendOffset(5),
            () -> CompletableFuture.allOf(expect(COORDINATOR_LOAD_IN_PROGRESS, plain).run(),
                expect(NONE, () -> producer.end(true)).run()),
            sleep(1000), expect(NONE, plain), stableOffset(9));
    }

    private Step clientWithoutRetries()
    {
        return steps(act(() -> session.software("")), init(), add(0), produce(0, NONE), act(this::failOver),
            expect(NONE, () -> producer.end(true)), sleep(1000), outcome(0, true));
    }

    private Step closedConnection()
    {
        return steps(init(), add(0), act(() -> session.closed().complete(null)),
            expect(NETWORK_EXCEPTION, () -> producer.end(true)), act(this::reconnect),
            expect(NONE, () -> producer.end(false)));
    }

    private Step deposedCoordinator()
    {
        final List<Supplier<Call<?>>> requests = List.of(() -> producer.init(), () -> producer.end(true));
        return steps(requests.stream().map(request -> steps(init(), act(this::depose), init(),
            () -> check(NOT_COORDINATOR, send(oldGateway, session, request.get())),
            act(() -> oldGateway.coordinator.close()))).toArray(Step[]::new));
    }

    /** The old coordinator's search reaches the partition's end only after its successor has begun a transaction. */
    private Step deposedSearch()
    {
        // That search begins 2 s into the term, and the coordinator confirms its term at each full second.
        return steps(init(), add(0), expect(NONE, () -> producer.end(false)), sleep(1000),
            act(() -> topic.partitions.get(0).cut(0)), stop(0, 2400), sleep(2100), act(this::depose), stop(0, 0),
            init(), add(0), produce(0, NONE), sleep(600), act(() -> oldGateway.coordinator.close()),
            expect(NONE, () -> producer.end(true)), sleep(1000), outcome(0, true));
    }

    /** The restored transaction lacks one of its partitions, and cannot end before that has been searched. */
    private Step lostPartitionList()
    {
        return steps(init(), add(1), expect(NONE, () -> producer.end(false)), add(0),
            act(() -> noted = host.lastSequence(GatewayStore.LOG_NAME)), add(1),
            produce(1, NONE), stop(0, 40_000), act(() -> topic.restoreStore(host, noted)), act(this::failOver),
            expect(INVALID_PRODUCER_ID_MAPPING, () -> producer.end(true)), sleep(20_000), outcome(1, false));
    }

    /** No coordinator has stored the fence yet. The store has lost the whole transaction, a partition, or nothing. */
    private Step batchAfterRestore()
    {
        final Step backUp = act(() -> noted = host.lastSequence(GatewayStore.LOG_NAME));
        final List<Step> cases = List.of(steps(backUp, add(1)), steps(add(0), backUp, add(1)), steps(add(1), backUp));
        return steps(cases.stream().map(before -> steps(act(() -> producer = ProducerRequests.of(ID, TIMEOUT_MS)),
            init(), before, act(() -> topic.restoreStore(host, noted)), act(this::failOver),
            produce(1, INVALID_PRODUCER_ID_MAPPING), sleep(5000), produce(1, INVALID_PRODUCER_ID_MAPPING)))
            .toArray(Step[]::new));
    }

    /** A gateway appends the first batch after the store has lost its transaction, and after the search for that. */
    private Step lateBatchAfterSearch()
    {
        return steps(init(), add(1), expect(NONE, () -> producer.end(false)), sleep(1000),
            act(() -> noted = host.lastSequence(GatewayStore.LOG_NAME)), add(1),
            () -> gateway.permit(ID).thenAccept(read -> oldPermit = read), act(() -> topic.restoreStore(host, noted)),
            act(this::failOver), sleep(10_000), () -> check(NONE, append(oldPermit, 1)), act(this::failOver),
            sleep(3000), outcome(1, false), sleep(160_000), () -> store.list(KeyRange.prefix(TransactionKeys.REPEAT))
            .thenAccept(keys -> assertEquals(List.of(), keys)));
    }

    /** The transaction has its marker in one partition, and waits for another while the first loses that marker. */
    private Step lostMarker()
    {
        return steps(init(), add(0), add(1), produce(1, NONE), stop(0, 168_000), expect(NONE, () -> producer.end(true)),
            sleep(1000), outcome(1, true), act(() -> topic.partitions.get(1).cut(1)), sleep(175_000),
            act(() -> assertFalse(topic.hasOpenTransaction(), "a transaction hangs")));
    }

    private Step restoredCommit()
    {
        return steps(init(), add(0), sendOffset(5), stop(0, 500), expect(NONE, () -> producer.end(true)),
            act(() -> noted = host.lastSequence(GatewayStore.LOG_NAME)), sleep(1000), add(0), sendOffset(9),
            expect(NONE, () -> producer.end(true)), sleep(1000), act(() -> topic.restoreStore(host, noted)),
            act(this::failOver), sleep(5000), stableOffset(9));
    }

    private Step repeatedOffsets()
    {
        return steps(init(), add(0), sendOffset(5), stop(0, 3000), expect(NONE, () -> producer.end(true)),
            act(() -> producer = ProducerRequests.of("other", TIMEOUT_MS)), init(), add(1), sendOffset(7),
            expect(UNSTABLE_OFFSET_COMMIT, () -> ProducerRequests.fetchStable(INPUT)),
            expect(COORDINATOR_LOAD_IN_PROGRESS, () -> ProducerRequests.commitOffset(INPUT, 6, "", -1)),
            expect(CONCURRENT_TRANSACTIONS, () -> producer.end(true)), sleep(4000),
            expect(NONE, () -> producer.end(true)), sleep(1000), stableOffset(7));
    }

    private Step unstoredClose()
    {
        return steps(init(), add(0), sendOffset(5), stop(0, 500), expect(NONE, () -> producer.end(true)),
            act(() -> host.stopLeader(GatewayStore.LOG_NAME, Duration.ofSeconds(3))), sleep(1000),
            expect(COORDINATOR_LOAD_IN_PROGRESS, () -> ProducerRequests.commitOffset(INPUT, 6, "", -1)), sleep(3000),
            expect(NONE, () -> ProducerRequests.commitOffset(INPUT, 6, "", -1)), stableOffset(6));
    }

    /** The second batch still gets through its open writer, and the third comes after the fence. */
    private Step slowFence()
    {
        final IntFunction<CompletableFuture<Long>> late =
            sequence -> gateway.append(oldPermit, producer, 0, sequence, List.of(new byte[Long.BYTES]));
        return steps(init(), add(0), produce(0, NONE), () -> gateway.permit(ID).thenAccept(read -> oldPermit = read),
            act(() -> topic.partitions.get(0).slowOpensUntilNs = host.clock().nanoTime() + TimeUnit.SECONDS.toNanos(1)),
            expect(NONE, () -> producer.end(false)), sleep(500), () -> check(NONE, late.apply(1)), sleep(1000),
            () -> check(NOT_LEADER_OR_FOLLOWER, late.apply(2)),
            act(() -> assertFalse(topic.hasOpenTransaction(), "a transaction hangs")));
    }

    private Step noFence()
    {
        final ModelPartition partition = topic.partitions.get(0);
        return steps(init(), add(0), () -> gateway.permit(ID).thenAccept(read -> oldPermit = read),
            act(() -> partition.hasSpaceForNames = false), expect(NONE, () -> producer.end(false)), add(1),
            act(() -> partition.hasSpaceForNames = true), act(this::failOver), sleep(100_000),
            () -> check(NONE, append(oldPermit, 0)), sleep(3000), outcome(0, false),
            act(() -> assertFalse(topic.hasOpenTransaction(), "a transaction hangs")));
    }

    private Step permits()
    {
        return steps(init(), produce(0, INVALID_TXN_STATE), add(0), produce(1, INVALID_TXN_STATE),
            () -> check(NOT_LEADER_OR_FOLLOWER, gateway.permit(ID).thenCompose(permit ->
            append(new Permit(permit.found(), permit.askedNs() - TimeUnit.MINUTES.toNanos(10)), 0))),
            stop(0, 1000), expect(NONE, () -> producer.end(true)), produce(0, INVALID_TXN_STATE),
            act(() -> oldProducer = producer), init(), add(0), act(() -> producer = oldProducer),
            produce(0, INVALID_PRODUCER_EPOCH));
    }

    private Step pause()
    {
        return steps(init(), add(0), act(() ->
        {
            noted = gateway.timeMs();
            topic.commitsPausedUntilMs = Long.MAX_VALUE;
        }), expect(NONE, () -> producer.end(true)),
            act(() -> assertEquals(TransactionKeys.MAX_PAUSE_MS, (double)gateway.timeMs() - noted, 100)),
            () -> store.get(TransactionKeys.COMMITS).thenAccept(key -> assertTrue(key.isPresent())));
    }

    private Step failoverGrace()
    {
        producer = ProducerRequests.of(ID, 6000);
        return steps(init(), add(0), produce(0, NONE), act(this::failOver), sleep(9000),
            expect(COORDINATOR_LOAD_IN_PROGRESS, () -> producer.end(false)), expect(NONE, () -> producer.end(false)),
            add(1), produce(1, NONE), act(this::failOver), sleep(9000), act(this::failOver), sleep(4500),
            expect(PRODUCER_FENCED, () -> producer.end(true)), outcome(1, false));
    }

    private Step lastEpoch()
    {
        final short last = Short.MAX_VALUE - 1;
        final StoredTransaction stored = new StoredTransaction(ID,
            new StoredTransaction.Producer(7, last, -1, (short)-1, TIMEOUT_MS), StoredTransaction.State.EMPTY,
            new TransactionTag(7, last, 0), gateway.timeMs(), List.of(), List.of());
        oldProducer = new ProducerRequests(ID, 7, last, TIMEOUT_MS);
        producer = oldProducer;
        return steps(() -> store.put(TransactionKeys.IDLE + ID, stored.encode()), init(),
            act(() -> assertTrue(producer.producerId() != 7 && producer.epoch() == 0, producer::toString)),
            expect(PRODUCER_FENCED, () -> oldProducer.add(0)),
            () -> send(gateway, session, oldProducer.init()).thenAccept(again -> assertEquals(producer, again)),
            add(0));
    }

    private void startGateway()
    {
        gateway = new TransactionalGateway(host, topic.logsOf(host, () -> false), new CompletableFuture<>());
        gateway.choose(true);
    }

    /** Starts another gateway. The old one believes that it coordinates, until it next uses the store. */
    private void depose()
    {
        oldGateway = gateway;
        startGateway();
    }

    private void failOver()
    {
        gateway.coordinator.close();
        startGateway();
    }

    private void reconnect()
    {
        oldSession = session;
        session = ProducerRequests.connect();
    }

    private static Step steps(final Step... all)
    {
        return () ->
        {
            CompletableFuture<?> done = CompletableFuture.completedFuture(null);
            for (final Step step : all)
            {
                done = done.thenCompose(previous -> step.run());
            }
            return done;
        };
    }

    private static Step act(final Runnable action)
    {
        return () -> CompletableFuture.runAsync(action, Runnable::run);
    }

    private Step sleep(final int ms)
    {
        return () -> host.after(Duration.ofMillis(ms));
    }

    private Step stop(final int partition, final int ms)
    {
        return act(() ->
            topic.partitions.get(partition).downUntilNs = host.clock().nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private Step init()
    {
        return () -> send(gateway, session, producer.init()).thenAccept(renewed -> producer = renewed);
    }

    private Step add(final int partition)
    {
        return expect(NONE, () -> producer.add(partition));
    }

    private Step sendOffset(final long offset)
    {
        return steps(addGroup(), expect(NONE, () -> producer.sendOffset(INPUT, offset, "", -1)));
    }

    private Step addGroup()
    {
        return expect(NONE, () -> producer.addGroup(INPUT.group()));
    }

    private Step stableOffset(final long expected)
    {
        return () -> send(gateway, session, ProducerRequests.fetchStable(INPUT))
            .thenAccept(offset -> assertEquals(expected, offset));
    }

    /** Sends the producer's first record to a partition. */
    private Step produce(final int partition, final Errors expected)
    {
        return () -> check(expected, gateway.permit(ID).thenCompose(permit -> append(permit, partition)));
    }

    private CompletableFuture<Long> append(final Permit permit, final int partition)
    {
        return gateway.append(permit, producer, partition, 0, List.of(new byte[Long.BYTES]));
    }

    /** Checks the outcome of a partition's only record. */
    private Step outcome(final int index, final boolean isCommit)
    {
        final ModelPartition partition = topic.partitions.get(index);
        return act(() -> assertEquals(List.of(Optional.of(isCommit)),
            LongStream.range(1, partition.end()).filter(partition::isRecord).mapToObj(partition::outcomeOf).toList()));
    }

    private Step expect(final Errors expected, final Supplier<Call<?>> request)
    {
        return () -> check(expected, send(gateway, session, request.get()));
    }

    private static <T> CompletableFuture<T> send(
        final TransactionalGateway target, final Session connection, final Call<T> request)
    {
        return target.coordinator.serve(active -> request.on(active, connection));
    }

    /** A closed connection counts as {@code NETWORK_EXCEPTION}. */
    private static CompletableFuture<?> check(final Errors expected, final CompletableFuture<?> response)
    {
        return response
            .handle((value, ex) -> Causes.unwrapAll(ex) instanceof Disconnect ? NETWORK_EXCEPTION : KafkaErrors.of(ex))
            .thenAccept(error -> assertEquals(expected, error));
    }
}
