// SPDX-License-Identifier: Apache-2.0
/**
 * What topics store in the cluster: the names and properties of their logs, the bytes of records and batches, and the
 * keys of a consumer group. Stored data must stay readable.
 *
 * <p>May import {@code io.synod}, {@code io.synod.store}, {@code io.synod.topics.upgrade} and the compression
 * libraries.
 */
@Internal
package io.synod.topics.format;

import io.synod.annotation.Internal;
