// SPDX-License-Identifier: Apache-2.0
/**
 * Stories about members, written as text: commands that campaign, deliver, lose, force and crash one by one, and the
 * transcript that is expected. The checkers watch every step.
 *
 * <pre>
 *   a text --&gt; Scenario --line by line--&gt; ScriptedCluster --&gt; ScriptedMember, letters on their way
 *          &lt;-- the same text, with the transcript that came of it
 * </pre>
 *
 * May import: simulator.check, testkit, replica, role, session, port, quorum, protocol.
 */
package io.synod.simulator.scenario;
