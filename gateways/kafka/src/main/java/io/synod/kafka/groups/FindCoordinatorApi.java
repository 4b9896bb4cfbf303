// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.Broker;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.transactions.Sender;

/**
 * Serves FindCoordinator. One broker coordinates all groups and transactions: the one that serves the {@link
 * GatewayStore}'s log.
 */
record FindCoordinatorApi(Brokers brokers, Leaders leaders)
{
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final int IN_BATCHES = 4;
    private static final long LOOKUP_SECONDS = 5;

    /** Returns the coordinator, or empty while the log of the {@link GatewayStore} has no leader. */
    CompletableFuture<Optional<Broker>> coordinator()
    {
        return brokers.store().thenApply(GatewayStore::info).thenCompose(leaders::brokerOf)
            .orTimeout(LOOKUP_SECONDS, TimeUnit.SECONDS)
            .handle((id, ex) -> Optional.ofNullable(id).map(brokers.all()::get));
    }

    CompletableFuture<FindCoordinatorResponseData> find(final Request<FindCoordinatorRequestData> request)
    {
        return coordinator().thenApply(broker ->
        {
            if (request.version() >= IN_BATCHES)
            {
                return new FindCoordinatorResponseData().setCoordinators(
                    request.data().coordinatorKeys().stream().map(key -> find(request, key, broker)).toList());
            }
            final Coordinator found = find(request, request.data().key(), broker);
            return new FindCoordinatorResponseData().setErrorCode(found.errorCode())
                .setErrorMessage(found.errorMessage()).setNodeId(found.nodeId()).setHost(found.host())
                .setPort(found.port());
        });
    }

    private Coordinator find(
        final Request<FindCoordinatorRequestData> request, final String key, final Optional<Broker> broker)
    {
        final boolean isGroup = request.data().keyType() != TRANSACTION;
        if (!isGroup && !request.session().access().mayTransact(key))
        {
            return failure(key, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, Sender.NEEDED_GRANT);
        }
        if (isGroup && request.data().keyType() != GROUP)
        {
            return failure(key, Errors.UNSUPPORTED_VERSION,
                "Synod does not support share groups: use a consumer group");
        }
        if (isGroup && !request.session().access().mayUseGroup(GroupNames.toSynod(key)))
        {
            return failure(key, Errors.GROUP_AUTHORIZATION_FAILED,
                "the client needs a grant consume=TOPIC:" + GroupNames.toSynod(key));
        }
        return broker.map(found -> new Coordinator().setKey(key).setNodeId(found.id()).setHost(found.host())
            .setPort(found.port()).setErrorMessage(null)).orElseGet(() -> failure(key, Errors.COORDINATOR_NOT_AVAILABLE,
            "the log '" + GatewayStore.LOG_NAME + "' has no leader"));
    }

    private static Coordinator failure(final String key, final Errors error, final String message)
    {
        return new Coordinator().setKey(key).setErrorCode(error.code()).setErrorMessage(message).setNodeId(-1)
            .setHost("").setPort(-1);
    }
}
