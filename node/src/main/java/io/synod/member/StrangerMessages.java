// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.transport.AdmissionSender;

/**
 * What a member says to members that do not know it yet: hellos tell who it is and whom it knows, admissions ask for a
 * place or grant one.
 */
record StrangerMessages(Formation.Voice hellos, AdmissionSender admissions)
{
}
