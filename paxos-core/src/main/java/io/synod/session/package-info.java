// SPDX-License-Identifier: Apache-2.0
/**
 * Which requests of which sessions are in the log, so that each is in it at most once. The table follows from the log
 * alone: every member has the same one at the same slot.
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
