// SPDX-License-Identifier: Apache-2.0
/**
 * The state of a store: sorted keys with their versions, the changes by revision, and leases.
 * One thread changes it; a frozen view can be read by another one meanwhile.
 *
 * <pre>
 *   Keyspace --&gt; KeyTree     key -&gt; newest Version -&gt; older ones
 *            --&gt; Changes     versions by revision, back to the last compaction
 *   Leases   --&gt; Lease       deadlines by the lease clock, and the keys that end with them
 * </pre>
 *
 * May import: Agrona, {@code io.synod} and {@code io.synod.machines.oldformats}.
 */
@Internal
package io.synod.store.engine;

import io.synod.annotation.Internal;
