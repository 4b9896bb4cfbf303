// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.protocol.Apis;

/** Serves ApiVersions, which lists the requests and versions that the gateway supports. */
final class ApiVersions
{
    private static final int MAX_VERSION = 4;

    private ApiVersions()
    {
    }

    static void addTo(final Apis apis)
    {
        apis.add(ApiKeys.API_VERSIONS, 0, MAX_VERSION, ApiVersionsRequestData.class, request ->
        {
            request.session().software(request.data().clientSoftwareName());
            return CompletableFuture.completedFuture(responseOf(apis.all()));
        });
    }

    /**
     * The response to an ApiVersions request whose own version is too new. It is sent in version 0, and the client then
     * retries with a supported version.
     */
    static ApiVersionsResponseData unsupported(final Apis.Api apiVersions)
    {
        return responseOf(List.of(apiVersions)).setErrorCode(Errors.UNSUPPORTED_VERSION.code());
    }

    private static ApiVersionsResponseData responseOf(final Collection<Apis.Api> apis)
    {
        final ApiVersionsResponseData response = new ApiVersionsResponseData();
        for (final Apis.Api api : apis)
        {
            // librdkafka never sends Produce version 0, but compresses only if it is advertised (KAFKA-18659).
            response.apiKeys().add(new ApiVersion().setApiKey(api.key().id).setMaxVersion(api.maxVersion())
                .setMinVersion(api.key() == ApiKeys.PRODUCE ? 0 : api.minVersion()));
        }
        return response;
    }
}
