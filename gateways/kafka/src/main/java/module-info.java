// SPDX-License-Identifier: Apache-2.0
/** The gateway for Kafka's clients. Its commands run only on the class path. */
module io.synod.kafka
{
    requires transitive io.synod.connections;
    requires transitive io.synod.partitions;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires java.security.sasl;
    // For the jar's relocated copy of kafka-clients.
    requires com.github.luben.zstd_jni;
    requires java.management;
    requires org.lz4.java;
    // Static, as in io.synod.partitions.
    requires static org.xerial.snappy;

    exports io.synod.kafka;
}
