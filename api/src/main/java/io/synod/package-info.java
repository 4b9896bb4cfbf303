// SPDX-License-Identifier: Apache-2.0
/**
 * The replicated log as applications see it: the interfaces that an embedded node and a remote client share.
 * <p>
 * Get an {@link OrderedLog} from {@code SynodNode.builder} or {@code SynodClient.builder}. Append with {@link
 * OrderedLog#append(Object, Codec)}, and read with {@link OrderedLog#listen(Start, Codec,
 * java.util.function.Consumer)}. To resume after a restart, give the listener a name, or store {@link Message#position}
 * with your results.
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link Append}, {@link Caller}, {@link Codec}, {@link ConflictException}, {@link Consistency},
 * {@link DecodingException}, {@link ErrorPolicy}, {@link Listener}, {@link ListenerStatus}, {@link LogInfo},
 * {@link LogOptions}, {@link LogPosition}, {@link LogTruncatedException}, {@link Message}, {@link NamedLogs},
 * {@link OrderedLog}, {@link PositionException}, {@link ReplicatedStateMachine}, {@link Start}, {@link SynodException},
 * {@link UnknownOutcomeException}, {@link Versioned}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link AckHandler}, {@link Acknowledged}, {@link AnswerHandler}, {@link Appender}, {@link CommandHandler},
 * {@link DeadLetter}, {@link ForwardingLog}, {@link LogDescription}, {@link LogProducer}, {@link LogSurvivors},
 * {@link MachineContext}, {@link MachineKind}, {@link ProducerOptions}, {@link Querier}, {@link ReplicaInfo},
 * {@link SnapshotFiles}, {@link StateLimit}, {@link StateMachineFault}, {@link StateTable}, {@link Subscription}</dd>
 * </dl>
 * May import: annotation, failure, support.
 */
package io.synod;
