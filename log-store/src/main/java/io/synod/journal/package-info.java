// SPDX-License-Identifier: Apache-2.0
/**
 * The on-disk journal: memory-mapped segments, group commit, and crash recovery.
 *
 * <pre>
 *   replica's thread          MappedJournal ----&gt; JournalTail ----&gt; tail ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ +
 *                                         | place, read                                               v
 *                                         +--&gt; SlotIndex    Segments &lt;--- SegmentAllocator &lt;--- Syncer
 *                                                 ^            ^                                      |
 *   readers' threads               JournalReader -+------------+        durable &lt; ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ +
 *
 *   tail, durable   the end of the written records, and of the synced ones; ~ ~ ~ passes one to another thread
 *   at startup      JournalDirectory: Identity, Mark, FirstSegment, Recovery with its RecordScanner, Replayer
 *   files           Storage: a directory; DiskStorage is the real one, tests have others
 *   for tools       JournalInspection: reads a journal, also of a running member, and changes nothing
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link Durability}, {@link StorageFault}</dd>
 * </dl>
 * May import: oldformats, port, protocol, and the interface {@code KnownVotes}.
 */
package io.synod.journal;
