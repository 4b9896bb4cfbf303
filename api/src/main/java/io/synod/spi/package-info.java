// SPDX-License-Identifier: Apache-2.0
/**
 * The service-provider interface: what Synod's own stores, topics, services, gateways and integrations need of the log
 * beyond its API. {@code node} implements the interfaces. Applications must not use this package: any release may
 * change it. {@code io.synod.support} has plain helpers, which lie beneath the API.
 * <p>
 * A gateway starts at {@code SynodNode.localMember} or {@code SynodNode.gatewayTools}, and a state machine at {@link
 * io.synod.spi.ReplicaContext}.
 * <p>
 * The following belong to the SPI too. They are in {@code io.synod} because the API's own code uses them, or because
 * wrappers must forward them. {@code TidyTest} reads this list.
 * <ul>
 * <li>error policies: {@code io.synod.Attempts}, {@code io.synod.ErrorReports}, {@code ErrorPolicy.target},
 *     {@code DeadLetter.releaseWith}
 * <li>waiting for several subscriptions: {@code Subscription.beginWait}, {@code Subscription.endWait}
 * <li>the health of listeners: {@code Subscription.stall}, {@code Subscription.returnOnChange}
 * <li>readers of filtered logs: {@code Subscription.returnOnSkip}, {@code FutureLog.filteredLike},
 *     {@code FutureLog.filterOf}, {@code ForwardingLog.unwrap}
 * <li>layers that queue commands: {@code FutureLog.trackerOf}, {@code FutureLog.converter}
 * <li>closing before the log: {@code io.synod.Dependent}, {@code OrderedLog.closeFirst},
 *     {@code ForwardingLog.closeFirst}, {@code FutureLog.closeFirst}
 * <li>the options of a member or client: {@code io.synod.node.Options}, {@code io.synod.node.ClientConfig},
 *     {@code io.synod.role.Limits}, {@code io.synod.transport.aeron.MemberAddresses}, {@code NodeSetup.members},
 *     {@code SynodNode.clientConfig}, {@code ClientBuilder.config}, {@code ClusterAdmin.config}
 * <li>machine kinds: {@code MachineKind.keepsCommands}, {@code MachineKind.holdsStateInHeap}
 * <li>queries to one member: {@code Consistency.localAt}
 * <li>producers: {@code ProducerOptions.withLongAppends}, {@code ProducerOptions.asLookup},
 *     {@code Limits.maxAtomicLength}
 * <li>the cluster: {@code NamedLogs.simulatedClock},
 *     {@code NamedLogs.createOrFind}
 * <li>state machines that contain others: {@code ReplicatedStateMachine.digestParts},
 *     {@code ReplicatedStateMachine.versionParts}, {@code StateLimit.authorizeTargets}, {@code Versioned.schema},
 *     {@code Versioned.onActivation}, {@code Versioned.serviceState}, {@code Versioned.serviceBuild},
 *     {@code Versioned.wrap}, {@code ReplicatedStateMachine.onTimerSkipped}, {@code ReplicatedStateMachine.namedParts},
 *     {@code ReplicatedStateMachine.leafParts}, {@code ReplicatedStateMachine.leafOf},
 *     {@code ReplicatedStateMachine.lacksDigest}, {@code ReplicatedStateMachine.onLimitHidden} (in its timers)
 * </ul>
 * <p>
 * May import: io.synod, annotation, failure, support.
 */
@Internal
package io.synod.spi;

import io.synod.annotation.Internal;
