// SPDX-License-Identifier: Apache-2.0
/**
 * A large, replicated, off-heap hash map without key order or history.
 * <pre>
 *   LargeMap --Message--&gt; the log --&gt; MapMachine --&gt; Table --&gt; Chronicle Map      on each member
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link LargeMap}, {@link MapFullException}, {@link MapMachine}, {@link MapStatus}</dd>
 * </dl>
 * May import: {@code io.synod}, {@code io.synod.spi} and {@code io.synod.machines.refusal}, nothing else of Synod.
 */
package io.synod.map;
