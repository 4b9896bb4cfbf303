// SPDX-License-Identifier: Apache-2.0
/**
 * Checks the invariants from outside the members, by reading their journals and messages into an independent model of
 * each acceptor's durable state. Invariants are named as in {@code docs/internals/protocol-invariants.md}, section 9.
 *
 * <pre>
 *   records appended, made durable --&gt; DurableMirror (per member) --votes--&gt; ChosenLog (the truth)
 *   messages sent                  --&gt; MemberChecker  acknowledges only what is durable
 *   slots decided, commands        --&gt; ChosenLog, OrderChecker
 * </pre>
 *
 * May import: memory, replica, role, session, port, quorum, protocol.
 */
@Internal
package io.synod.simulator.check;

import io.synod.annotation.Internal;
