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

    <artifactId>web</artifactId>
    <description>The web app, bundled and compressed. Node is only needed to work on it.</description>

    <properties>
        <!-- package.json has the same versions for types and tests; one of its tests compares them. -->
        <preact.version>10.28.0</preact.version>
        <marked.version>18.1.3</marked.version>
        <esbuild.version>0.25.10</esbuild.version>
        <!-- The profiles below set it for other machines, which get esbuild from npm. -->
        <esbuild.platform>linux-x64</esbuild.platform>
    </properties>

    <!-- All provided: the jar has only the site, and needs nothing. -->
    <dependencies>
        <dependency>
            <groupId>org.webjars.npm</groupId>
            <artifactId>preact</artifactId>
            <version>${preact.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.webjars.npm</groupId>
            <artifactId>marked</artifactId>
            <version>${marked.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <!-- Bundles the sources. -->
            <groupId>org.mvnpm.at.esbuild</groupId>
            <artifactId>linux-x64</artifactId>
            <version>${esbuild.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.aayushatharva.brotli4j</groupId>
            <artifactId>brotli4j</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <!-- Built first, because the site offers its verifier for download. -->
            <groupId>com.rechain.dao</groupId>
            <artifactId>tally</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <version>3.6.2</version>
                <executions>
                    <execution>
                        <id>build-the-site</id>
                        <phase>process-classes</phase>
                        <goals>
                            <goal>java</goal>
                        </goals>
                        <configuration>
                            <mainClass>com.rechain.dao.web.SiteBuild</mainClass>
                            <classpathScope>compile</classpathScope>
                            <arguments>
                                <argument>${project.basedir}</argument>
                                <argument>${project.build.outputDirectory}/site</argument>
                                <argument>${esbuild.platform}</argument>
                                <argument>${project.version}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <includes>
                        <include>site/**</include>
                        <include>source-maps/**</include>
                    </includes>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>linux-arm64</id>
            <activation>
                <os>
                    <name>linux</name>
                    <arch>aarch64</arch>
                </os>
            </activation>
            <properties>
                <esbuild.platform>linux-arm64</esbuild.platform>
            </properties>
        </profile>
        <profile>
            <id>mac-arm64</id>
            <activation>
                <os>
                    <family>mac</family>
                    <arch>aarch64</arch>
                </os>
            </activation>
            <properties>
                <esbuild.platform>darwin-arm64</esbuild.platform>
            </properties>
        </profile>
        <profile>
            <id>mac-x64</id>
            <activation>
                <os>
                    <family>mac</family>
                    <arch>x86_64</arch>
                </os>
            </activation>
            <properties>
                <esbuild.platform>darwin-x64</esbuild.platform>
            </properties>
        </profile>
    </profiles>
</project>
