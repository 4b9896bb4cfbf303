// SPDX-License-Identifier: Apache-2.0

/**
 * SOFA-JRaft: a log entry contains the commands of one request, and many requests are in flight.
 *
 * <p>May import {@code system}.
 */
package io.synod.bench.jraft;
