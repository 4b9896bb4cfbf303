// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.Arrays;

import org.apache.kafka.common.acl.AclOperation;

import io.synod.kafka.protocol.Access;

/** Translates a client's rights to the bit sets of Kafka's operations, for clients that ask what they may do. */
final class AuthorizedOperations
{
    private AuthorizedOperations()
    {
    }

    static int onTopic(final Access access, final String kafkaName)
    {
        final String topic = TopicNames.toSynod(kafkaName);
        return bits(access.mayDescribe(topic), AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS) |
            bits(access.mayConsume(topic), AclOperation.READ) | bits(access.mayProduce(topic), AclOperation.WRITE) |
            bits(access.mayAdminister(topic),
            AclOperation.CREATE, AclOperation.DELETE, AclOperation.ALTER, AclOperation.ALTER_CONFIGS);
    }

    /** As in Kafka, a cluster without access control allows every operation. */
    static int onCluster(final Access access)
    {
        return bits(true, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS, AclOperation.IDEMPOTENT_WRITE) |
            bits(Access.ALL.equals(access),
            AclOperation.CREATE, AclOperation.ALTER, AclOperation.ALTER_CONFIGS, AclOperation.CLUSTER_ACTION);
    }

    private static int bits(final boolean isAllowed, final AclOperation... operations)
    {
        return isAllowed ? Arrays.stream(operations).mapToInt(operation -> 1 << operation.code()).sum() : 0;
    }
}
