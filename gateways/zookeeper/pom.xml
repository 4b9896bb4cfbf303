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
    <artifactId>synod-gateway-zookeeper</artifactId>
    <name>Synod: gateways/zookeeper</name>
    <description>Lets ZooKeeper's clients use a tree on Synod</description>

    <properties>
        <synod.moduleName>io.synod.zookeeper</synod.moduleName>
        <synod.publicSources>io/synod/zookeeper/GatewayConfig.java,io/synod/zookeeper/ZooKeeperGateway.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkCore},${synod.linkNode},${synod.linkMachines}</synod.links>
        <!-- classfile: ZooKeeper's classes have annotations that come with no jar. -->
        <synod.lint>-Xlint:all,-processing,-options,-serial,-classfile,${synod.moduleLint}</synod.lint>
        <netty.version>4.2.22.Final</netty.version>
        <!-- For tests alone: its clients, and a real server to compare with. -->
        <zookeeper.version>3.9.6</zookeeper.version>
        <curator.version>5.9.0</curator.version>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-bom</artifactId>
                <version>${netty.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-state-machines</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-gateway-connections</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <!-- For the command alone. -->
            <groupId>io.synod</groupId>
            <artifactId>synod-tools</artifactId>
            <version>${project.version}</version>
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
            <!-- Makes certificates. -->
            <groupId>io.netty</groupId>
            <artifactId>netty-pkitesting</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
            <version>${zookeeper.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <!-- Netty's BOM gives it the runtime scope, which would put it into the packages. -->
                    <groupId>io.netty</groupId>
                    <artifactId>netty-tcnative-boringssl-static</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <!-- The server wants it, and its pom does not say so. -->
            <groupId>io.dropwizard.metrics</groupId>
            <artifactId>metrics-core</artifactId>
            <version>4.2.30</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- As above. -->
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
            <version>1.1.10.12</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.curator</groupId>
            <artifactId>curator-recipes</artifactId>
            <version>${curator.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- For synod-tools, which only the commands use. -->
                        <id>default-compile</id>
                        <configuration>
                            <compilerArgs combine.children="append">
                                <arg>--add-reads=${synod.moduleName}=ALL-UNNAMED</arg>
                                <arg>--add-exports=io.synod.node/io.synod.options=ALL-UNNAMED</arg>
                            </compilerArgs>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>license-maven-plugin</artifactId>
                <version>2.7.1</version>
                <executions>
                    <!-- Of the libraries that the command runs with. -->
                    <execution>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>add-third-party</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                            <excludedGroups>io\.synod</excludedGroups>
                            <excludedScopes>test</excludedScopes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- For ./synod zookeeper: a jar that runs the command with the libraries in target/lib. -->
                        <id>launcher</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <ant antfile="../../config/launchers.xml" inheritRefs="true">
                                    <property name="launcher.jar" value="${project.build.directory}/synod-zookeeper.jar"/>
                                    <property name="launcher.main" value="io.synod.zookeeper.command.ZooKeeperCommand"/>
                                    <property name="launcher.lib" value="${project.build.directory}/lib"/>
                                    <property name="launcher.needs" value="${project.build.directory}/lib"/>
                                    <target name="libraries"/>
                                    <target name="launcher"/>
                                </ant>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
