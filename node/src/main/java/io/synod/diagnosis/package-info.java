// SPDX-License-Identifier: Apache-2.0
/**
 * Diagnoses a cluster from its members' statuses, and phrases the findings for {@code synod doctor}, {@code synod top}
 * and the status page.
 *
 * <pre>
 *   ClusterSample ---&gt; Diagnosis ---&gt; its checks: ReportedMembers, MemberLists, LinkDiagnosis, MemberDiagnosis,
 *                        |                            LogDiagnosis, NamedLogsView, Redundancy, ZoneDiagnosis
 *                        \---&gt; Probes: plain datagrams to the members that do not answer
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link MemberAnswer}</dd>
 * </dl>
 * May import: the modules below this one.
 */
package io.synod.diagnosis;
