// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

/**
 * One write of a transaction.
 *
 * @param log   the log that stores it.
 * @param key   empty for a record that stays. Otherwise, a later write to the stream with this key replaces it.
 * @param needs a further log without which it cannot be read, or empty.
 */
public record Write(String stream, String id, String log, String key, String needs)
{
}
