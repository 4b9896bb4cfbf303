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
    <artifactId>synod-state-machines</artifactId>
    <name>Synod: libraries/state-machines</name>
    <description>On Synod: a store with transactions, watches and leases; locks, leader elections and other recipes; several state machines on one log</description>

    <properties>
        <synod.moduleName>io.synod.machines</synod.moduleName>
        <synod.keysOfTests>${synod.testKeys}</synod.keysOfTests>
        <!-- With records that Javadoc hides: on JDK 17 it fails on a type inside a record that it was not given. -->
        <synod.publicSources>io/synod/machines/*.java,io/synod/store/*.java,io/synod/recipes/*.java,io/synod/map/*.java,io/synod/tree/TreeMachine.java,io/synod/tree/Applied.java,io/synod/tree/NodeChange.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkCore},${synod.linkNode}</synod.links>
        <!-- What Chronicle Map needs opened, as the Javadoc of MapMachine says. -->
        <synod.mapFlags>--add-opens java.base/java.lang=ALL-UNNAMED --add-opens java.base/java.lang.reflect=ALL-UNNAMED --add-opens java.base/jdk.internal.ref=ALL-UNNAMED --add-opens java.base/sun.nio.ch=ALL-UNNAMED --add-opens jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</synod.mapFlags>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-node</artifactId>
        </dependency>
        <dependency>
            <!-- Only io.synod.map needs it, on members: whoever uses that adds it. -->
            <groupId>net.openhft</groupId>
            <artifactId>chronicle-map</artifactId>
            <optional>true</optional>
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
        <dependency>
            <!-- For the manual's example of a codec. -->
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- Chronicle Map stays on the class path: some of its jars have no module name. -->
                        <id>default-compile</id>
                        <configuration>
                            <compilerArgs combine.children="append">
                                <arg>--add-reads=${synod.moduleName}=ALL-UNNAMED</arg>
                            </compilerArgs>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <argLine>${synod.testHeap} ${synod.testCompiler} ${synod.jvmFlags} ${synod.mapFlags}</argLine>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Active whenever the parent's profile of this name is. -->
            <id>full</id>
            <activation>
                <property>
                    <name>test</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-dependency-plugin</artifactId>
                        <executions>
                            <execution>
                                <!-- For OtherLibrariesTest: the oldest usable Agrona, and two unusable libraries. -->
                                <id>other-libraries</id>
                                <phase>generate-test-resources</phase>
                                <goals>
                                    <goal>copy</goal>
                                </goals>
                                <configuration>
                                    <outputDirectory>${project.build.directory}/other-libraries</outputDirectory>
                                    <artifactItems>
                                        <artifactItem>
                                            <groupId>org.agrona</groupId>
                                            <artifactId>agrona</artifactId>
                                            <version>2.4.1</version>
                                        </artifactItem>
                                        <artifactItem>
                                            <groupId>org.agrona</groupId>
                                            <artifactId>agrona</artifactId>
                                            <version>1.22.0</version>
                                        </artifactItem>
                                        <artifactItem>
                                            <groupId>io.aeron</groupId>
                                            <artifactId>aeron-driver</artifactId>
                                            <version>1.50.0</version>
                                        </artifactItem>
                                    </artifactItems>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
