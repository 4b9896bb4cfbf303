// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/** Names a command or query by its client and its number there. Both count from 1. */
record Name(int client, int number)
{
}
