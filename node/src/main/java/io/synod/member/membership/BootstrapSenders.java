// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import io.synod.transport.AdmissionSender;

/**
 * The senders of messages to members that do not know this one yet. Hellos carry its identity and the identities that
 * it knows; admission messages request or grant membership.
 */
public record BootstrapSenders(Formation.HelloSender hellos, AdmissionSender admissions)
{
}
