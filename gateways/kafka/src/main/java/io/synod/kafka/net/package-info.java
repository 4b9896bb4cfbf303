// SPDX-License-Identifier: Apache-2.0
/**
 * The TCP server: framing, the order of requests, and the limits on the memory that a client can use.
 *
 * <p>May import: {@code io.synod.kafka.protocol}, {@code io.synod.connections}, Netty and Kafka's classes.
 */
@Internal
package io.synod.kafka.net;

import io.synod.annotation.Internal;
