// SPDX-License-Identifier: Apache-2.0
/**
 * Kafka's consumer groups: the coordinator, and the requests for members and offsets. Only {@code GatewayContext} has a
 * thread and a clock; everything else runs on the executor of a {@code CoordinatorContext}, also in the simulator.
 *
 * <p>May import {@code protocol} and {@code cluster}.
 */
@Internal
package io.synod.kafka.groups;

import io.synod.annotation.Internal;
