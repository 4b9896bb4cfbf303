// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/** Identifies a command or query by its client and that client's request number. Both count from 1. */
record Name(int client, int number)
{
}
