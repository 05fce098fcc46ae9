<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>doudou-reactor</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>doudou-http-broker</artifactId>
  <name>Doudou HTTP broker</name>
  <description>Delivers messages to subscribers over HTTP, without a broker process.</description>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-http-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-http-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-http-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-http-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-http-syntax</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- A build that skips the tests makes no test jars, so it must not ask for them. -->
    <profile>
      <id>fixtures</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.doudou</groupId>
          <artifactId>doudou-http-api</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.doudou</groupId>
          <artifactId>doudou-http-server</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.doudou</groupId>
          <artifactId>doudou-http-client</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
