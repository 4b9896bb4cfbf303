// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A parsed request.
 *
 * @param clientId the name that the client has chosen for itself; never null.
 */
public record Request<T extends ApiMessage>(T data, short version, String clientId, Session session)
{
}
