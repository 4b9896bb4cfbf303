// SPDX-License-Identifier: Apache-2.0
/**
 * Kafka's consumer groups: the coordinator, and the requests for members and offsets. All code runs on the executor of
 * a {@code CoordinatorContext}, so the simulator can run it too. Only {@code GatewayContext} uses a real thread and
 * clock.
 *
 * <p>May import {@code transactions}, {@code term}, {@code protocol}, {@code cluster} and {@code oldformats}.
 */
@Internal
package io.synod.kafka.groups;

import io.synod.annotation.Internal;
