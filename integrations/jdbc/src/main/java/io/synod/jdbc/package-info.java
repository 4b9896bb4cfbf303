// SPDX-License-Identifier: Apache-2.0
/**
 * Writes a log or a topic into a database exactly once. Start with {@link io.synod.jdbc.JdbcSink}.
 * <pre>
 *   Source (a log, or a topic) --&gt; SinkTask --&gt; a PartitionWriter each --&gt; OffsetTable --&gt; Dialect
 * </pre>
 * May import: the API of Synod, topics and node.
 */
package io.synod.jdbc;
