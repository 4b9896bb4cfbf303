<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.synod</groupId>
        <artifactId>synod-contenders</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>synod-contender-kafka</artifactId>
    <name>Synod: contender kafka</name>
    <description>Kafka and its tools, for synod bench compare, kafka and topic</description>

    <properties>
        <!-- classfile: its classes have annotations of a library that it does not bring. -->
        <synod.lint>-Xlint:all,-processing,-options,-serial,-classfile</synod.lint>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka_2.13</artifactId>
            <version>${kafka.version}</version>
        </dependency>
        <dependency>
            <!-- The superclass of KafkaConfig, which kafka_2.13 brings only at run time. -->
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-server</artifactId>
            <version>${kafka.version}</version>
        </dependency>
        <dependency>
            <!-- For ProducerPerformance and ConsumerPerformance, which need only what the broker brings. -->
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-tools</artifactId>
            <version>${kafka.version}</version>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <!-- It logs nothing: what it has to say goes to nobody. -->
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-nop</artifactId>
            <!-- The version of the API that Kafka brings. -->
            <version>1.7.36</version>
        </dependency>
    </dependencies>
</project>
