// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import io.synod.transport.AdmissionSender;

/**
 * Sends the messages that are used before the members know each other. A hello carries this member's identity and the
 * identities that it knows. An admission message requests or grants membership.
 */
public record BootstrapSenders(Formation.HelloSender hellos, AdmissionSender admissions)
{
}
