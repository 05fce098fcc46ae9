<?xml version="1.0" encoding="UTF-8"?>
<!--
  Describes the contents of the zip: its bill of materials, and the list of third-party licenses. It is no module of the build.
  dev/package runs it in its copy of the sources, after the build, and after MavenProjects.java has written the folder "asked".
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>doudou-reactor</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>doudou-release</artifactId>
  <packaging>pom</packaging>
  <name>Doudou release</name>
  <description>The zip with the command doudou and the libraries.</description>

  <properties>
    <!-- The newest release whose sources can be resolved. A missing jar of sources must not hold back a fix of the HTTP server. -->
    <netty.notices.version>4.2.18.Final</netty.notices.version>
  </properties>

  <dependencies>
    <!-- A part of dagre's script, which states this version. The other scripts are read from the POM of doudou-management. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>graphlib</artifactId>
      <version>2.1.7</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.1</version>
        <executions>
          <execution>
            <phase>validate</phase>
            <goals>
              <goal>makeAggregateBom</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <projectType>application</projectType>
          <outputFormat>xml</outputFormat>
          <outputReactorProjects>false</outputReactorProjects>
        </configuration>
      </plugin>
      <!-- The library of that plugin has the standard license texts of SPDX, so none is downloaded from a web site. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>validate</phase>
            <goals>
              <goal>copy</goal>
            </goals>
          </execution>
          <execution>
            <id>netty-notices</id>
            <phase>validate</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems combine.self="override">
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-buffer</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-codec-base</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-codec-compression</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-codec-http</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-codec-http2</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-common</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-handler</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-resolver</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-transport</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-transport-native-unix-common</artifactId>
                  <version>${netty.notices.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
              </artifactItems>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/sources</outputDirectory>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <artifactItems>
            <artifactItem>
              <groupId>org.cyclonedx</groupId>
              <artifactId>cyclonedx-core-java</artifactId>
              <version>9.0.5</version>
              <destFileName>standard-texts.jar</destFileName>
            </artifactItem>
          </artifactItems>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <!-- Newer ones need a newer Maven than 3.8. -->
        <version>2.7.1</version>
        <executions>
          <execution>
            <phase>validate</phase>
            <goals>
              <goal>aggregate-add-third-party</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <acceptPomPackaging>true</acceptPomPackaging>
          <excludedGroups>^io\.doudou</excludedGroups>
          <excludedScopes>test</excludedScopes>
          <failOnMissing>true</failOnMissing>
          <fileTemplate>${project.basedir}/third-party.ftl</fileTemplate>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A profile, so that tools can read this POM in a tree that has no such folder. -->
    <profile>
      <id>asked</id>
      <activation>
        <file>
          <exists>asked/pom.xml</exists>
        </file>
      </activation>
      <modules>
        <module>asked</module>
      </modules>
    </profile>
  </profiles>
</project>
