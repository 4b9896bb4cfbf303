// SPDX-License-Identifier: Apache-2.0
/**
 * Tracks which requests of each client session are in the log, so that no request is appended twice. The session table
 * is derived from the log alone, so every member has the same table at the same slot.
 *
 * <pre>
 *   decided entries ---&gt; SessionTable (decided)            on every member
 *   + undecided ones --&gt; SessionTable (all proposed)       on the leader, answers retries
 * </pre>
 *
 * May import: protocol.
 */
@Internal
package io.synod.session;

import io.synod.annotation.Internal;
