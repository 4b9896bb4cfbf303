// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code synod bench} command: runs whole clusters under load, one after the other, and reports the results.
 *
 * <p>May import {@code floor}, {@code load}, {@code network}, {@code pause} and {@code system}; for measurements of
 * Synod alone, also {@code synod}.
 */
package io.synod.bench.run;
