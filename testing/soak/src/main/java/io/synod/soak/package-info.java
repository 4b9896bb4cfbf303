// SPDX-License-Identifier: Apache-2.0
/**
 * The soak test; see docs/internals/soak.md.
 * <p>
 * May import: all packages below it, and testkit.
 */
package io.synod.soak;
