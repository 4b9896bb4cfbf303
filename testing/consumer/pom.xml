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
    <artifactId>synod-consumer</artifactId>
    <packaging>pom</packaging>
    <name>Synod: testing/consumer</name>
    <description>Projects outside of this one that use Synod as the README and the manual say, also on the module path</description>

    <properties>
        <maven.deploy.skip>true</maven.deploy.skip>
        <skipTests>false</skipTests>
        <!-- Gradle's command, to try the README's lines with it too: that takes half a minute. -->
        <synod.gradle/>
        <!-- A local repository with what users get, and nothing else. -->
        <repository>${project.build.directory}/repository</repository>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-dependencies</artifactId>
                <version>${spring.boot.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-bom</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-state-machines</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-services</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-simulator</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-spring-boot-starter</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <!-- The order service runs against its jar, and a database of the test kit. -->
            <groupId>io.synod</groupId>
            <artifactId>synod-tools</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- This and the rest: so that the build has downloaded what the order service needs. -->
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-parent</artifactId>
            <version>${spring.boot.version}</version>
            <type>pom</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-actuator</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-jdbc</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.postgresql</groupId>
            <artifactId>postgresql</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- Only downloaded, for the order service. -->
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-maven-plugin</artifactId>
                <version>${spring.boot.version}</version>
                <executions>
                    <execution>
                        <goals>
                            <goal>repackage</goal>
                        </goals>
                        <configuration>
                            <skip>true</skip>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>fill-repository</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <outputDirectory>${repository}</outputDirectory>
                            <useRepositoryLayout>true</useRepositoryLayout>
                            <copyPom>true</copyPom>
                            <addParentPoms>true</addParentPoms>
                            <overWriteSnapshots>true</overWriteSnapshots>
                            <overWriteReleases>true</overWriteReleases>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>the-readme-works-elsewhere</id>
                        <phase>verify</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <!-- Tests with the tag "once" run on the first JDK alone. -->
                                <condition property="isLeftOut">
                                    <or>
                                        <istrue value="${skipTests}"/>
                                        <istrue value="${synod.quick}"/>
                                        <contains string="${excludedGroups}" substring="once"/>
                                    </or>
                                </condition>
                                <exec executable="bash" failonerror="true" unless:set="isLeftOut"
                                      xmlns:unless="ant:unless">
                                    <arg file="src/check"/>
                                    <arg value="${project.version}"/>
                                    <arg file="${repository}"/>
                                    <arg file="${maven.home}/bin/mvn"/>
                                    <arg file="${settings.localRepository}"/>
                                    <arg value="${synod.gradle}"/>
                                </exec>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Here, because this module is built last. -->
                        <id>name-slow-tests</id>
                        <phase>verify</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target xmlns:if="ant:if">
                                <exec executable="${java.home}/bin/java" dir="../.." failonerror="true"
                                      taskname="quick tier" if:true="${synod.quick}">
                                    <arg line="testing/rules/src/test/java/io/synod/rules/TestReports.java slow ."/>
                                    <arg value="${maven.build.timestamp}"/>
                                </exec>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
