// SPDX-License-Identifier: Apache-2.0
/**
 * The recent events of a service, and the binary queries with which clients long-poll them. All numbers are big-endian.
 *
 * <p>May import: Agrona, and {@code io.synod}.
 */
@Internal
package io.synod.services.events;

import io.synod.annotation.Internal;
