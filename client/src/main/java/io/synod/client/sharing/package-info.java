// SPDX-License-Identifier: Apache-2.0
/**
 * Lets the subscriptions of one process share a stream from a member while they read the same part of a log. See
 * docs/internals/shared-streams.md.
 *
 * <pre>
 *   SharingSubscription ---&gt; SharedSource ---&gt; CommandSource (a stream from a member)
 *            |                     |
 *      SharedSources          CommandRing
 * </pre>
 *
 * May import: handle, and the modules below this one.
 */
@Internal
package io.synod.client.sharing;

import io.synod.annotation.Internal;
