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
    <artifactId>synod-contenders</artifactId>
    <packaging>pom</packaging>
    <name>Synod: contenders</name>
    <description>Other systems under the load that Synod is put under, each with a class path of its own</description>

    <modules>
        <module>aeron-cluster</module>
        <module>zookeeper</module>
        <module>etcd</module>
        <module>jraft</module>
        <module>jgroups</module>
        <module>nats</module>
        <module>kafka</module>
        <module>gateway</module>
        <module>zookeeper-gateway</module>
        <module>kafka-gateway</module>
    </modules>

    <properties>
        <maven.deploy.skip>true</maven.deploy.skip>
        <!-- Of all of them: each is run by itself, and from a class path. -->
        <synod.moduleName>io.synod.contender</synod.moduleName>
        <!-- What contenders bring agrees neither with benchmarks.jar nor with itself. Theirs comes first. -->
        <enforcer.skip>true</enforcer.skip>
        <zookeeper.version>3.9.6</zookeeper.version>
        <!-- The ones that ZooKeeper names. -->
        <dropwizard.metrics.version>4.1.12.1</dropwizard.metrics.version>
        <snappy.version>1.1.10.5</snappy.version>
        <!-- 0.8.7 brings a newer gRPC, with which this load is a quarter slower. -->
        <jetcd.version>0.8.6</jetcd.version>
        <jraft.version>1.3.15</jraft.version>
        <jgroups.version>5.5.7.Final</jgroups.version>
        <jnats.version>2.26.4</jnats.version>
        <kafka.version>4.4.0</kafka.version>
        <slf4j.version>2.0.13</slf4j.version>
    </properties>

    <dependencies>
        <dependency>
            <!-- What it brings is in benchmarks.jar, which comes last on the class path: after target/contender/*. -->
            <groupId>io.synod</groupId>
            <artifactId>synod-jmh-bench</artifactId>
            <version>${project.version}</version>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <outputDirectory>${project.build.directory}/contender</outputDirectory>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>what-it-runs-with</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <outputDirectory>${project.build.directory}/contender</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
