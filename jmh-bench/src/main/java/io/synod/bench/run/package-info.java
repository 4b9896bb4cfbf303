// SPDX-License-Identifier: Apache-2.0

/**
 * Whole clusters under load, one after the other, and what comes of it: {@code synod bench}.
 *
 * <p>May import {@code floor}, {@code load}, {@code network}, {@code pause} and {@code system}; for what only Synod is
 * asked, {@code synod}.
 */
package io.synod.bench.run;
