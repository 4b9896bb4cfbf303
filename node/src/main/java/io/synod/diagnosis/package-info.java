// SPDX-License-Identifier: Apache-2.0
/**
 * Finds out from what members say of themselves what is wrong with a cluster, and puts it into words: for
 * {@code synod doctor}, {@code synod top} and the page.
 *
 * <pre>
 *   ClusterLook ---&gt; Diagnosis ---&gt; Roster   MemberLists   LinkDiagnosis   MemberDiagnosis   LogDiagnosis
 *                        |       NamedLogsView   ZoneDiagnosis
 *                        \---&gt; Probes: those that do not answer, asked with a plain datagram
 * </pre>
 *
 * May import: member and everything below it.
 */
package io.synod.diagnosis;
