// SPDX-License-Identifier: Apache-2.0
/**
 * The base of all fuzz targets, and the entry point through which {@code .ci/fuzz} runs them with Jazzer. May import
 * JUnit and the JDK.
 */
package io.synod.fuzz;
