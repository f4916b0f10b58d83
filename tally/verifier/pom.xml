<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>com.rechain.dao</groupId>
        <artifactId>rechain-dao</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>tally-verifier</artifactId>
    <description>The verifier of archives, and the command lines that count, verify and vote.</description>

    <dependencies>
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
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>

        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <properties>
        <tests.left.out>**/Anvil*.java</tests.left.out>
    </properties>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <testExcludes>
                        <exclude>${tests.left.out}</exclude>
                    </testExcludes>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The tests on a real chain. A profile, so that an auditor builds the verifier without the platform's tools. -->
            <id>anvil</id>
            <activation>
                <property>
                    <name>!maven.test.skip</name>
                </property>
            </activation>
            <properties>
                <tests.left.out>none</tests.left.out>
            </properties>
            <dependencies>
                <dependency>
                    <groupId>com.rechain.dao</groupId>
                    <artifactId>devstack</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>com.rechain.dao</groupId>
                    <artifactId>platform-test</artifactId>
                    <scope>test</scope>
                    <exclusions>
                        <!-- Its proxy needs no Quarkus, which would slow the start of all tests. -->
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
