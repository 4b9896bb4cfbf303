// SPDX-License-Identifier: Apache-2.0
/**
 * What a client's loop needs of a real machine: channels over Aeron, a thread, and probes.
 * <p>
 * May import: client.loop, and the modules below this one.
 */
@Internal
package io.synod.client.aeron;

import io.synod.annotation.Internal;
