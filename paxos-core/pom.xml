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
    <artifactId>synod-paxos-core</artifactId>
    <name>Synod: paxos-core</name>
    <description>The protocol of Synod, Multi-Paxos: deterministic, without threads, files, sockets and clocks</description>

    <properties>
        <synod.defaultInlining>false</synod.defaultInlining>
        <synod.moduleName>io.synod.core</synod.moduleName>
        <synod.publicSources>io/synod/protocol/ConfigException.java</synod.publicSources>
        <synod.links>${synod.linkApi}</synod.links>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.agrona</groupId>
            <artifactId>agrona</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-testkit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The test doubles are shipped in the simulator, on which these tests cannot depend. -->
                        <id>add-doubles</id>
                        <goals>
                            <goal>add-test-source</goal>
                        </goals>
                        <configuration>
                            <sources>
                                <source>src/doubles/java</source>
                            </sources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The fakes (outbox, journal) that other modules' tests run the core on. -->
                        <id>fixtures</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <!-- Also when tests are not compiled: Maven resolves this jar for the other modules. -->
                            <skip>false</skip>
                            <includes>
                                <include>io/synod/testkit/**</include>
                                <include>io/synod/fuzz/**</include>
                                <include>io/synod/memory/**</include>
                                <include>io/synod/role/PeerCursorTest*</include>
                                <include>io/synod/role/MeasuredLinks*</include>
                                <include>io/synod/session/ProducerTableTest*</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
