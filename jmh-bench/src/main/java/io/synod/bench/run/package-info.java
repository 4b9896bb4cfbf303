// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code synod bench} command. Its subcommands are in the packages below this one, by what they measure, and share
 * the package {@code harness}.
 *
 * <p>May import all other packages of this module.
 */
package io.synod.bench.run;
