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
    <artifactId>synod-testkit</artifactId>
    <name>Synod: testing/testkit</name>
    <description>Internal: starts child JVMs and finds free ports, for the simulator, the demo and the benchmarks</description>

    <properties>
        <synod.moduleName>io.synod.testkit</synod.moduleName>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <synod.noJavadoc>package</synod.noJavadoc>
    </properties>
</project>
