// SPDX-License-Identifier: Apache-2.0
/**
 * The configuration of a member, and the options that can change while it runs.
 * <p>
 * May import: applier, environment, retention, server, and the modules that this module depends on.
 */
@Internal
package io.synod.member.config;

import io.synod.annotation.Internal;
