// SPDX-License-Identifier: Apache-2.0
/**
 * Contains only {@code DeskConfig}, the limits for clients, which is part of the released API. Clients are served by
 * {@code io.synod.server}.
 * <p>
 * May import: protocol.
 */
@Internal
package io.synod.desk;

import io.synod.annotation.Internal;
