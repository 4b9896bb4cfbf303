// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/** All that client and member can say to each other, so that one list of messages serves three streams. */
record Outboxes(RequestOutbox requests, ReplyOutbox answers, CommandsOutbox commands, BackupOutbox backups)
{
}
