// SPDX-License-Identifier: Apache-2.0

/**
 * The least that a replicated, synced command costs on a machine: datagrams, writes and fsyncs, and nothing else.
 *
 * <p>May import {@code system}.
 */
package io.synod.bench.floor;
