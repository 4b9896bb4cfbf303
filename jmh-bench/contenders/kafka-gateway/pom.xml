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
    <artifactId>synod-contender-kafka-gateway</artifactId>
    <name>Synod: contender kafka-gateway</name>
    <description>Synod as Kafka's clients see it, under the same load by the same client as Kafka</description>

    <properties>
        <!-- classfile: its classes have annotations of a library that it does not bring. -->
        <synod.lint>-Xlint:all,-processing,-options,-serial,-classfile</synod.lint>
        <!-- As in gateways/kafka. -->
        <netty.version>4.2.22.Final</netty.version>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-bom</artifactId>
                <version>${netty.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-contender-kafka</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-gateway-kafka</artifactId>
            <version>${project.version}</version>
        </dependency>
    </dependencies>
</project>
