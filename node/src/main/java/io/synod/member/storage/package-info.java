// SPDX-License-Identifier: Apache-2.0
/**
 * A member's use of its files: syncs and reads the journal, and writes snapshots.
 * <p>
 * May import: environment, member.config, member.metrics, retention, feed, runtime, server, and the modules that this
 * module depends on.
 */
@Internal
package io.synod.member.storage;

import io.synod.annotation.Internal;
