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
    <artifactId>synod-transport-aeron</artifactId>
    <name>Synod: transport-aeron</name>
    <description>What members and clients of Synod send each other over Aeron, encrypted if they have keys</description>

    <properties>
        <synod.defaultInlining>false</synod.defaultInlining>
        <synod.moduleName>io.synod.transport</synod.moduleName>
        <synod.publicSources>io/synod/transport/aeron/MemberAddress.java,io/synod/transport/client/LogNote.java,io/synod/transport/client/MachineVersion.java,io/synod/transport/client/ZoneRisk.java,io/synod/transport/client/MemberChange.java,io/synod/transport/client/MemberOrder.java,io/synod/transport/client/MemberStatus.java,io/synod/transport/client/SnapshotAnswer.java,io/synod/transport/client/SnapshotOutcome.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkCore}</synod.links>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.aeron</groupId>
            <artifactId>aeron-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aeron</groupId>
            <artifactId>aeron-driver</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-codecs</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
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
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- TransportAllocationTest says what the last ones are for. -->
                    <argLine>
                        ${synod.testHeap} ${synod.jvmFlags} -Djava.lang.Integer.IntegerCache.high=4096
                        -XX:CompileCommand=quiet -XX:CompileCommand=inline,java.util.ArrayList*::*
                        -XX:CompileCommand=dontinline,io.aeron.driver.media.*::poll
                    </argLine>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
