<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.synod</groupId>
        <artifactId>synod</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>synod-micrometer</artifactId>
    <name>Synod: integrations/micrometer</name>
    <description>Shows an embedded node of Synod in the metrics of an application that uses Micrometer</description>

    <properties>
        <synod.moduleName>io.synod.micrometer</synod.moduleName>
        <synod.publicSources>io/synod/micrometer/SynodMetrics.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkNode}</synod.links>
        <micrometer.version>1.18.0</micrometer.version>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-node</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-core</artifactId>
            <version>${micrometer.version}</version>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-registry-prometheus</artifactId>
            <version>${micrometer.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-testkit</artifactId>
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
