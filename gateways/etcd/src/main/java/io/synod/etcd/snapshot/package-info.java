// SPDX-License-Identifier: Apache-2.0
/**
 * Snapshots of an etcd, read and written: {@code EtcdSnapshot --> BoltFile} and
 * {@code SnapshotFile --> SortedEvents, BoltWriter}.
 *
 * <p>May import: etcd's messages, nothing of Synod.
 */
@Internal
package io.synod.etcd.snapshot;

import io.synod.annotation.Internal;
