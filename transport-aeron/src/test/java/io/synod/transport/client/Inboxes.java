// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/** Receives all messages between clients and members. */
interface Inboxes extends RequestInbox, ReplyInbox, AdminReplyInbox, CommandsInbox
{
    @Override
    default AdminReplyInbox admin()
    {
        return this;
    }
}
