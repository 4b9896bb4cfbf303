// SPDX-License-Identifier: Apache-2.0
/**
 * Member processes, their disks and credentials, and the {@code synod} command.
 * <p>
 * May import: testkit.
 */
package io.synod.soak.cluster;
