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
    <artifactId>synod-contender-nats</artifactId>
    <name>Synod: contender nats</name>
    <description>NATS JetStream for synod bench compare and topic; nats-server must be installed</description>

    <properties>
        <!-- classfile: its classes have annotations of a library that it does not bring. -->
        <synod.lint>-Xlint:all,-processing,-options,-serial,-classfile</synod.lint>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.nats</groupId>
            <artifactId>jnats</artifactId>
            <version>${jnats.version}</version>
        </dependency>
    </dependencies>
</project>
