// SPDX-License-Identifier: Apache-2.0
/**
 * Writes a log or a topic into a database exactly once. Start with {@link io.synod.jdbc.JdbcSink}.
 * <pre>
 *   Source (log or topic) --&gt; SinkTask --&gt; PartitionWriter (per partition) --&gt; OffsetTable --&gt; Dialect
 * </pre>
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link BatchHandler}, {@link JdbcSink}, {@link SinkBuilder}, {@link SkipHandler}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link SinkException}</dd>
 * </dl>
 * May import: the API of Synod, topics and node, and the SPI.
 */
package io.synod.jdbc;
