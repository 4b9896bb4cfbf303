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
    <artifactId>synod-transport-relocated</artifactId>
    <name>Synod: transport-aeron/relocated</name>
    <description>Replaces synod-transport-aeron in an application that uses another version of Aeron</description>

    <properties>
        <synod.moduleName>io.synod.transport</synod.moduleName>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <synod.noJavadoc>package</synod.noJavadoc>
    </properties>

    <dependencies>
        <dependency>
            <!-- It moves into the jar, with Aeron. Agrona cannot, because Synod's API has its buffers. -->
            <groupId>io.synod</groupId>
            <artifactId>synod-transport-aeron</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-codecs</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <!-- Otherwise a second build would shade the shaded jar. -->
                    <forceCreation>true</forceCreation>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <artifactSet>
                                <includes>
                                    <include>io.synod:synod-transport-aeron</include>
                                    <include>io.aeron:aeron-client</include>
                                    <include>io.aeron:aeron-driver</include>
                                </includes>
                            </artifactSet>
                            <filters combine.children="append">
                                <filter>
                                    <!-- Aeron's sample configurations would hide those of the application's Aeron. -->
                                    <artifact>*:*aeron*</artifact>
                                    <includes>
                                        <include>io/**</include>
                                    </includes>
                                </filter>
                            </filters>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                                    <manifestEntries>
                                        <Automatic-Module-Name>${synod.moduleName}</Automatic-Module-Name>
                                    </manifestEntries>
                                </transformer>
                            </transformers>
                            <relocations>
                                <relocation>
                                    <pattern>io.aeron</pattern>
                                    <shadedPattern>io.synod.shaded.aeron</shadedPattern>
                                </relocation>
                                <relocation>
                                    <!-- System properties, whose values another version may spell differently. -->
                                    <pattern>^aeron\.</pattern>
                                    <shadedPattern>io.synod.shaded.aeron.</shadedPattern>
                                    <rawString>true</rawString>
                                </relocation>
                            </relocations>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>release</id>
            <properties>
                <maven.source.skip>true</maven.source.skip>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-jar-plugin</artifactId>
                        <executions>
                            <execution>
                                <!-- This module has no sources. Relocation keeps the line numbers. -->
                                <id>attach-sources</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>jar</goal>
                                </goals>
                                <configuration>
                                    <classifier>sources</classifier>
                                    <classesDirectory>${project.basedir}/../src/main/java</classesDirectory>
                                    <includes>
                                        <include>io/**</include>
                                    </includes>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
