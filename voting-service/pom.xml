<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>com.rechain.dao</groupId>
        <artifactId>rechain-dao</artifactId>
        <version>${revision}</version>
        <relativePath>../pom.xml</relativePath>
    </parent>

    <artifactId>voting-service</artifactId>
    <description>Electorates, ballots, tallies and results: each vote counted exactly once.</description>

    <properties>
        <log.manager>org.jboss.logmanager.LogManager</log.manager>
        <!-- Checks and adds up secret ballots. -->
        <allowed.curve.library>cafe.cryptography</allowed.curve.library>
    </properties>

    <dependencies>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>platform-service</artifactId>
        </dependency>
        <dependency>
            <!-- Builds an image when it is asked to; adds nothing to what runs. -->
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-container-image-jib</artifactId>
        </dependency>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>tally-counting</artifactId>
        </dependency>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>tally-proofs</artifactId>
        </dependency>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>tally-chain</artifactId>
        </dependency>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>tally-verifier</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- Signs receipts. -->
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcprov-jdk18on</artifactId>
        </dependency>

        <dependency>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>io.quarkus</groupId>
                <artifactId>quarkus-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- A profile, so that ./dao up does not build platform-test. -->
            <id>tests</id>
            <activation>
                <property>
                    <name>!maven.test.skip</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <!-- Brings JUnit, REST Assured, AssertJ and ArchUnit. -->
                    <groupId>com.rechain.dao</groupId>
                    <artifactId>platform-test</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <!-- On shards the integration tests are followed by a look at where their statements went. -->
            <id>routes</id>
            <activation>
                <property>
                    <name>dao.backing</name>
                    <value>vitess</value>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>routes</id>
                                <goals>
                                    <goal>integration-test</goal>
                                </goals>
                                <configuration>
                                    <test>ShardRoutes</test>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
