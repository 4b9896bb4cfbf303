// SPDX-License-Identifier: Apache-2.0
/**
 * What the clients and the members of a service agree on: its methods, and the forms of requests and responses.
 *
 * <pre>
 *   ServiceInterface --&gt; ServiceMethod   the methods and events of an interface
 *   Mapping --&gt; ShapeMapping             their codecs in one version
 *   EncodedCall, Envelope                a request, and its caller and idempotency key
 *   Responses, Refusal                   a response, and the errors that Synod gives
 * </pre>
 *
 * May import: the packages {@code calls}, {@code json} and {@code types} of services, Jackson, and {@code io.synod}.
 */
@Internal
package io.synod.services.contract;

import io.synod.annotation.Internal;
