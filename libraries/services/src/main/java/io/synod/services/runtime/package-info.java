// SPDX-License-Identifier: Apache-2.0
/**
 * Runs a service on a member.
 *
 * <pre>
 *   ServiceMachine --&gt; RequestRunner --&gt; RequestReader, Encoding   commands and queries
 *                  --&gt; ReplicatedContext                           timers, presences, events and idempotency keys
 *                  --&gt; LiveState --&gt; ServiceCode, ServiceClass     the instance, its versions and its snapshots
 *                  --&gt; WholeState, ServiceRights                   hashes, the heap limit and callers
 *   Binding                                                        calls the interfaces of the API
 * </pre>
 *
 * May import: any package of services except the API and {@code client}, Jackson, Agrona, and {@code io.synod}.
 */
@Internal
package io.synod.services.runtime;

import io.synod.annotation.Internal;
