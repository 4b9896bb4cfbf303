// SPDX-License-Identifier: Apache-2.0
/**
 * A linearizability checker for the client histories of any system.
 * <pre>
 *   History --&gt; Linearizability --a key each--&gt; Decision --&gt; Search: all configurations that are possible now
 *                                                  |
 *                                                  +--&gt; Verdict, with a contradiction if there is none
 * </pre>
 * May import: nothing of Synod.
 */
package io.synod.linearizability;
