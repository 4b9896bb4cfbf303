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
    <artifactId>synod-jdbc</artifactId>
    <name>Synod: integrations/jdbc</name>
    <description>Writes a Synod log or topic into a database exactly once</description>

    <properties>
        <synod.moduleName>io.synod.jdbc</synod.moduleName>
        <synod.keysOfTests>${synod.testKeys}</synod.keysOfTests>
        <synod.publicSources>io/synod/jdbc/*.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkCore},${synod.linkNode},${synod.linkPartitions}</synod.links>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-partitions</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-simulator</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- For backup and restore. -->
            <groupId>io.synod</groupId>
            <artifactId>synod-tools</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.postgresql</groupId>
            <artifactId>postgresql</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.mariadb.jdbc</groupId>
            <artifactId>mariadb-java-client</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- The last version that closes a connection after a query timeout. Spring Boot 3.4 uses it. -->
            <groupId>com.zaxxer</groupId>
            <artifactId>HikariCP</artifactId>
            <version>5.1.0</version>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
