// SPDX-License-Identifier: Apache-2.0
/**
 * Marks the code that is not part of the API. Every other package may import this one.
 * <p>
 * May import: nothing.
 */
package io.synod.annotation;
