// SPDX-License-Identifier: Apache-2.0
/**
 * Compares a typed service with a raw state machine that does the same work.
 *
 * <p>May import: {@code io.synod.bench}, {@code io.synod.services}, {@code io.synod.processes}, and the modules below.
 */
package io.synod.bench.services;
