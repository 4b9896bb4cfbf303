// SPDX-License-Identifier: Apache-2.0
/**
 * A linearizability checker for the client histories of any system.
 * <pre>
 *   History --&gt; Linearizability --for each key--&gt; Decision --&gt; Search: all currently possible configurations
 *                                                    |
 *                                                    +--&gt; Verdict: a contradiction if no configuration is left
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link History}, {@link Linearizability}, {@link Operation}, {@link SequentialModel}, {@link Verdict}</dd>
 * </dl>
 * May import: nothing of Synod.
 */
package io.synod.linearizability;
