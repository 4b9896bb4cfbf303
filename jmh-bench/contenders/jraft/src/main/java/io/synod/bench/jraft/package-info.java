// SPDX-License-Identifier: Apache-2.0

/**
 * SOFA-JRaft: a log entry contains the commands of one request, and many requests are in flight. It runs as
 * servers with a client, or embedded.
 *
 * <p>May import {@code system}.
 */
package io.synod.bench.jraft;
