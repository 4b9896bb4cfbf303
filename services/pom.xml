<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.synod</groupId>
        <artifactId>synod</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>synod-services</artifactId>
    <name>Synod: services</name>
    <description>On Synod: replicated services as plain Java classes, with typed calls, timers and events</description>

    <properties>
        <synod.moduleName>io.synod.services</synod.moduleName>
        <synod.publicSources>io/synod/services/*.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkCore},${synod.linkNode}</synod.links>
    </properties>

    <dependencies>
        <dependency>
            <!-- The code needs only synod-api, but every user needs a node or a client. -->
            <groupId>io.synod</groupId>
            <artifactId>synod-node</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-state-machines</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-simulator</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-simulator</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
