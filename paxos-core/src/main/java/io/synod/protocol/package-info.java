// SPDX-License-Identifier: Apache-2.0
/**
 * The terms of the protocol as types: plain numbers and reusable records.
 *
 * <pre>
 *   ballot  = round &lt;&lt; 8 | memberId          the only ordering of leaders
 *   slot    = place in the replicated log     1, 2, 3, ...
 *   entry   = slot + ballot + kind + batch    the contents of one slot
 *   command = a client's opaque bytes         numbered by sequence 1, 2, 3, ...
 *   members = bits of a long                  MemberSet: bit i is member i
 *
 *   accepted   an acceptor has stored the entry durably, as its vote at a ballot
 *   decided    this member knows that a phase-2 quorum has it
 * </pre>
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link ConfigException}</dd>
 * </dl>
 * May import: failure.
 */
package io.synod.protocol;
