// SPDX-License-Identifier: Apache-2.0
/**
 * A serializability checker for the transaction histories of any system, and workloads that produce such histories.
 * <pre>
 *   Workload --&gt; the system --&gt; TransactionHistory --&gt; Serializability --&gt; Report
 *                                                            |
 *                       KeyHistory: what each key reveals --&gt; DependencyGraph --&gt; CycleSearch
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link Access}, {@link Anomaly}, {@link KeyValues}, {@link RecordedTransaction}, {@link Report},
 * {@link Serializability}, {@link TransactionHistory}, {@link Workload}</dd>
 * </dl>
 * May import: nothing of Synod.
 */
package io.synod.serializability;
