// SPDX-License-Identifier: Apache-2.0
/**
 * What a member shares with the other threads of its node: metrics, alarms and the current membership.
 * <p>
 * May import: environment, retention, and the modules that this module depends on.
 */
@Internal
package io.synod.member.metrics;

import io.synod.annotation.Internal;
