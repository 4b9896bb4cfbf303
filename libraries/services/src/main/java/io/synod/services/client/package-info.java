// SPDX-License-Identifier: Apache-2.0
/**
 * Sends calls, and delivers events and holds presences, for a {@code ServiceClient}.
 *
 * <pre>
 *   ServiceStub --&gt; CallEncoder, ResponseDecoder   proxies, requests and responses
 *   EventPoller --&gt; KeyedStream, MemberSearch      long polls that streams share
 *   HeldPresence                                   renewals
 * </pre>
 *
 * May import: any package of services except the API and {@code runtime}, Jackson, and {@code io.synod}.
 */
@Internal
package io.synod.services.client;

import io.synod.annotation.Internal;
