// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The request types that a gateway serves, with their versions and handlers. Filled before any client connects. */
public final class Apis
{
    /** Handles one kind of request. */
    @FunctionalInterface
    public interface Handler<T extends ApiMessage>
    {
        /**
         * Called on an I/O thread, so it must not block.
         *
         * @return the response, or null to send none. If the future fails, the whole request gets the error that
         *         {@link KafkaErrors#of} chooses.
         */
        CompletableFuture<? extends ApiMessage> handle(Request<T> request);
    }

    /** A request type, with the versions that are served and their handler. */
    public record Api(ApiKeys key, short minVersion, short maxVersion, Handler<ApiMessage> handler)
    {
        public boolean serves(final short version)
        {
            return version >= minVersion && version <= maxVersion;
        }
    }

    private final Map<ApiKeys, Api> apis = new EnumMap<>(ApiKeys.class);

    public <T extends ApiMessage> void add(
        final ApiKeys key, final int minVersion, final int maxVersion, final Class<T> type, final Handler<T> handler)
    {
        if (minVersion < key.oldestVersion() || maxVersion > key.latestVersion() || apis.containsKey(key))
        {
            throw new IllegalArgumentException(key + " is added twice, or with versions that cannot be parsed");
        }
        apis.put(key, new Api(key, (short)minVersion, (short)maxVersion, request -> handler.handle(
            new Request<>(type.cast(request.data()), request.version(), request.clientId(), request.session()))));
    }

    /** Returns null if the request is not served. */
    public Api find(final short id)
    {
        return ApiKeys.hasId(id) ? apis.get(ApiKeys.forId(id)) : null;
    }

    public Collection<Api> all()
    {
        return Collections.unmodifiableCollection(apis.values());
    }
}
