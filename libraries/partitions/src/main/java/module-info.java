// SPDX-License-Identifier: Apache-2.0
/** Topics, consumer groups, and transactions across logs. */
module io.synod.partitions
{
    requires transitive io.synod.machines;
    requires com.github.luben.zstd_jni;
    requires org.lz4.java;
    // Static, because the older version that kafka-clients brings has another module name. Java resolves and reads
    // all automatic modules together with lz4-java.
    requires static org.xerial.snappy;

    exports io.synod.messaging;
    exports io.synod.topics;
    exports io.synod.transactions;

    exports io.synod.messaging.codec to io.synod.kafka, io.synod.tools;
    exports io.synod.recovery to io.synod.tools;
    exports io.synod.recovery.copy to io.synod.tools;
    exports io.synod.topics.compaction to io.synod.jdbc, io.synod.kafka, io.synod.tools;
    exports io.synod.topics.format to io.synod.kafka, io.synod.tools;
    exports io.synod.topics.lag to io.synod.tools;
    exports io.synod.topics.reading to io.synod.kafka;
    exports io.synod.topics.transactional to io.synod.kafka, io.synod.tools;

    provides io.synod.MachineKind with
        io.synod.transactions.partition.PartitionKind,
        io.synod.topics.lag.GroupsKind,
        io.synod.messaging.AtomicAppender.AppenderKind,
        io.synod.messaging.AtomicAppender.TargetKind,
        io.synod.topics.compaction.CompactedKind;
}
