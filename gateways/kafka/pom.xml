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
    <artifactId>synod-gateway-kafka</artifactId>
    <name>Synod: gateways/kafka</name>
    <description>Lets Kafka's clients use Synod's topics</description>

    <properties>
        <synod.moduleName>io.synod.kafka</synod.moduleName>
        <synod.publicSources>io/synod/kafka/*.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkCore},${synod.linkNode},${synod.linkPartitions}</synod.links>
        <!-- classfile: the broker that the tests run has annotations that come with no jar. -->
        <synod.lint>-Xlint:all,-processing,-options,-serial,-classfile,${synod.moduleLint}</synod.lint>
        <netty.version>4.2.22.Final</netty.version>
        <!-- An application with this version and its libraries tries the packaged jar. -->
        <kafka.olderVersion>2.8.2</kafka.olderVersion>
        <!-- It also has the Netty of Spring Boot 3.5. -->
        <netty.olderVersion>4.1.135.Final</netty.olderVersion>
        <slf4j.version>1.7.36</slf4j.version>
        <skipTests>false</skipTests>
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
            <artifactId>synod-partitions</artifactId>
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
            <!-- The jar has a relocated copy, so users do not inherit it. -->
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
            <version>${kafka.version}</version>
            <optional>true</optional>
        </dependency>
        <dependency>
            <!-- Likewise. Without it, the relocated SLF4J would print a warning. -->
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-nop</artifactId>
            <version>${slf4j.version}</version>
            <scope>runtime</scope>
            <optional>true</optional>
        </dependency>
        <dependency>
            <!-- Makes certificates. -->
            <groupId>io.netty</groupId>
            <artifactId>netty-pkitesting</artifactId>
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
            <!-- A real broker to compare with. -->
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka_2.13</artifactId>
            <version>${kafka.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-server</artifactId>
            <version>${kafka.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- For VerifiableProducer and VerifiableConsumer. -->
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-tools</artifactId>
            <version>${kafka.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-streams</artifactId>
            <version>${kafka.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <!-- The broker brings it. -->
                    <groupId>com.fasterxml.jackson.core</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-kafka</artifactId>
            <version>${spring.boot.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <!-- It would make Kafka's clients log every detail in all tests. -->
                    <groupId>org.springframework.boot</groupId>
                    <artifactId>spring-boot-starter-logging</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- For kafka-clients, which moves into the jar, and synod-tools, which only the commands use. -->
                        <id>default-compile</id>
                        <configuration>
                            <compilerArgs combine.children="append">
                                <arg>--add-reads=${synod.moduleName}=ALL-UNNAMED</arg>
                                <arg>--add-exports=io.synod.node/io.synod.options=ALL-UNNAMED</arg>
                                <arg>--add-exports=io.synod.transport/io.synod.transport.keys=ALL-UNNAMED</arg>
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
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <!-- Otherwise a second build would shade the shaded jar. -->
                    <forceCreation>true</forceCreation>
                </configuration>
            </plugin>
            <plugin>
                <!-- An application that embeds the gateway brings any version of these libraries. -->
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <minimizeJar>true</minimizeJar>
                            <artifactSet>
                                <includes>
                                    <include>org.apache.kafka:kafka-clients</include>
                                    <include>org.slf4j:*</include>
                                </includes>
                            </artifactSet>
                            <filters combine.children="append">
                                <filter>
                                    <artifact>org.apache.kafka:kafka-clients</artifact>
                                    <excludes>
                                        <exclude>common/**</exclude>
                                        <exclude>kafka/**</exclude>
                                        <!-- Protobuf and OpenTelemetry, for requests that are not served. -->
                                        <exclude>org/apache/kafka/shaded/**</exclude>
                                        <exclude>**/*.proto</exclude>
                                        <exclude>LICENSE</exclude>
                                        <exclude>NOTICE</exclude>
                                        <exclude>META-INF/maven/**</exclude>
                                        <exclude>META-INF/services/**</exclude>
                                    </excludes>
                                </filter>
                                <filter>
                                    <artifact>org.slf4j:*</artifact>
                                    <excludes>
                                        <exclude>META-INF/**</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                                    <manifestEntries>
                                        <Automatic-Module-Name>${synod.moduleName}</Automatic-Module-Name>
                                    </manifestEntries>
                                </transformer>
                                <!-- Shading drops every module descriptor. -->
                                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                                    <resource>module-info.class</resource>
                                    <file>${project.build.outputDirectory}/module-info.class</file>
                                </transformer>
                            </transformers>
                            <relocations>
                                <relocation>
                                    <pattern>org.apache.kafka</pattern>
                                    <shadedPattern>io.synod.kafka.shaded.kafka</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>org.slf4j</pattern>
                                    <shadedPattern>io.synod.kafka.shaded.slf4j</shadedPattern>
                                </relocation>
                            </relocations>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>older-client</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>copy</goal>
                        </goals>
                        <configuration>
                            <skip>${synod.quick}</skip>
                            <outputDirectory>${project.build.directory}/older-client</outputDirectory>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>org.apache.kafka</groupId>
                                    <artifactId>kafka-clients</artifactId>
                                    <version>${kafka.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.lz4</groupId>
                                    <artifactId>lz4-java</artifactId>
                                    <version>1.7.1</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.slf4j</groupId>
                                    <artifactId>slf4j-api</artifactId>
                                    <version>${slf4j.version}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.slf4j</groupId>
                                    <artifactId>slf4j-nop</artifactId>
                                    <version>${slf4j.version}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-common</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-buffer</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-resolver</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-codec</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-transport</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-handler</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-transport-native-unix-common</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.netty</groupId>
                                    <artifactId>netty-transport-classes-epoll</artifactId>
                                    <version>${netty.olderVersion}</version>
                                </artifactItem>
                            </artifactItems>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- For ./synod node: a jar that runs the command with the libraries in target/lib. -->
                        <id>launcher</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <ant antfile="../../config/launchers.xml" target="libraries" inheritRefs="true"/>
                                <delete>
                                    <fileset dir="${project.build.directory}/lib"
                                             includes="kafka-clients-*,slf4j-*"/>
                                </delete>
                                <ant antfile="../../config/launchers.xml" target="launcher">
                                    <property name="launcher.jar" value="${project.build.directory}/synod-kafka.jar"/>
                                    <property name="launcher.main" value="io.synod.tools.SynodCommand"/>
                                    <property name="launcher.lib" value="${project.build.directory}/lib"/>
                                    <property name="launcher.needs" value="${project.build.directory}/lib"/>
                                </ant>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <id>older-client</id>
                        <phase>integration-test</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${skipTests}</skip>
                            <target xmlns:unless="ant:unless">
                                <java sourcefile="src/test/older-client/OlderClient.java" fork="true"
                                      failonerror="true" timeout="300000" unless:true="${synod.quick}">
                                    <jvmarg line="${synod.jvmFlags} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                                    <classpath>
                                        <fileset dir="${project.build.directory}" includes="older-client/*,lib/*"
                                                 excludes="lib/netty-*"/>
                                    </classpath>
                                    <arg value="${kafka.olderVersion}"/>
                                </java>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
