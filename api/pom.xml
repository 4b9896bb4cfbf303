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
    <artifactId>synod-api</artifactId>
    <name>Synod: api</name>
    <description>The interfaces of Synod's logs and state machines, without an implementation</description>

    <properties>
        <synod.moduleName>io.synod.api</synod.moduleName>
        <synod.publicSources>io/synod/*.java,io/synod/annotation/*.java,io/synod/failure/*.java</synod.publicSources>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.agrona</groupId>
            <artifactId>agrona</artifactId>
        </dependency>
    </dependencies>
</project>
