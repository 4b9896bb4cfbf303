// SPDX-License-Identifier: Apache-2.0
/**
 * Connects a member to its clients: the Aeron streams for responses, the queues to the node's own client, and
 * subscriptions in the same process.
 * <p>
 * May import: member.config, member.storage, member.peers, server, retention, feed, clock, handle, client.loop, and the
 * modules that this module depends on.
 */
@Internal
package io.synod.member.clients;

import io.synod.annotation.Internal;
