// SPDX-License-Identifier: Apache-2.0
/**
 * Reads and writes etcd snapshots. {@code EtcdSnapshot} reads one, using {@code BoltFile}. {@code SnapshotFile} writes
 * one, using {@code SortedEvents} and {@code BoltWriter}.
 *
 * <p>May import: etcd's messages, nothing of Synod.
 */
@Internal
package io.synod.etcd.snapshot;

import io.synod.annotation.Internal;
