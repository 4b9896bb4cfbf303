// SPDX-License-Identifier: Apache-2.0

/**
 * The minimum cost of a replicated, synced command on a machine: only datagrams, writes and fsyncs.
 *
 * May import {@code system}.
 */
package io.synod.bench.floor;
