// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/** All that client and member can be told. */
interface Inboxes extends RequestInbox, ReplyInbox, CommandsInbox
{
}
