// SPDX-License-Identifier: Apache-2.0
/**
 * Cursors over the decided log, for subscriptions and state machines. No threads, sockets or clocks.
 *
 * May import: io.synod's handlers, protocol, the transport's messages for clients.
 */
@Internal
package io.synod.feed;

import io.synod.annotation.Internal;
