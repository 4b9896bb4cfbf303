// SPDX-License-Identifier: Apache-2.0
/**
 * The journal on disk. It consists of mapped segments, is forced by group commit, and is recovered after a crash.
 *
 * <pre>
 *   replica's thread          MappedJournal ----&gt; JournalTail ----&gt; tail ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ +
 *                                         | place, read                                               v
 *                                         +--&gt; SlotIndex    Segments &lt;--- SegmentMaker &lt;--- Syncer, its thread
 *                                                 ^            ^                                      |
 *   readers' threads               JournalReader -+------------+        durable &lt; ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ +
 *
 *   at the start    JournalDirectory: Identity, Mark, FirstSegment, Recovery with its RecordScanner, Replayer
 *   files           Storage: a directory; DiskStorage is the real one, tests have others
 *   for tools       JournalInspection: reads a journal, also of a running member, and changes nothing
 * </pre>
 *
 * May import: port, protocol.
 */
package io.synod.journal;
