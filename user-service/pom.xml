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

    <artifactId>user-service</artifactId>
    <description>Accounts, sign-in, spaces, members and their voting weights.</description>

    <properties>
        <log.manager>org.jboss.logmanager.LogManager</log.manager>
    </properties>

    <dependencies>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>tally-counting</artifactId>
        </dependency>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>tally-chain</artifactId>
        </dependency>
        <dependency>
            <groupId>com.rechain.dao</groupId>
            <artifactId>platform-service</artifactId>
        </dependency>
        <dependency>
            <!-- Only builds images; the running service does not use it. -->
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-container-image-jib</artifactId>
        </dependency>
        <dependency>
            <groupId>de.mkammerer</groupId>
            <artifactId>argon2-jvm-nolibs</artifactId>
        </dependency>
        <dependency>
            <!-- The native libraries that the one above loads. -->
            <groupId>de.mkammerer</groupId>
            <artifactId>argon2-jvm</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <!-- Argon2 where the native library does not load. -->
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcprov-jdk18on</artifactId>
        </dependency>
        <dependency>
            <!-- For its list of common passwords. -->
            <groupId>com.nulab-inc</groupId>
            <artifactId>zxcvbn</artifactId>
        </dependency>
        <dependency>
            <!-- Checks what passkeys have signed. -->
            <groupId>com.webauthn4j</groupId>
            <artifactId>webauthn4j-core</artifactId>
        </dependency>
        <dependency>
            <!-- Computes the codes of authenticator apps. -->
            <groupId>com.eatthepath</groupId>
            <artifactId>java-otp</artifactId>
        </dependency>
        <dependency>
            <!-- Writes names of people in Latin letters, for proposed handles, and domains in Punycode. -->
            <groupId>com.ibm.icu</groupId>
            <artifactId>icu4j</artifactId>
        </dependency>
        <dependency>
            <!-- Fills the page that a sign-in provider sends people back to. -->
            <groupId>io.quarkus.qute</groupId>
            <artifactId>qute-core</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-csv</artifactId>
        </dependency>
        <dependency>
            <!-- This and the next two read lists of people in XLSX, ODS and vCard. -->
            <groupId>com.fasterxml</groupId>
            <artifactId>aalto-xml</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.commons</groupId>
            <artifactId>commons-compress</artifactId>
        </dependency>
        <dependency>
            <groupId>com.googlecode.ez-vcard</groupId>
            <artifactId>ez-vcard</artifactId>
        </dependency>

        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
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
    </profiles>
</project>
