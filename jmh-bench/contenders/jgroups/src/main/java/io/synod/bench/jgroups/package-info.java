// SPDX-License-Identifier: Apache-2.0
/**
 * JGroups as a contender of the embedded bus.
 *
 * <p>May import {@code io.synod.bench.system}.
 */
package io.synod.bench.jgroups;
