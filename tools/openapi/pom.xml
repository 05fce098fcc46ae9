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

  <artifactId>doudou-openapi</artifactId>
  <name>Doudou OpenAPI</name>
  <description>An OpenAPI document in; a Java interface with its records out.</description>

  <dependencies>
    <!-- For its JSON tree. -->
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- What is written is compiled, and calls a server. -->
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-generator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-http</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-security</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.validation</groupId>
      <artifactId>jakarta.validation-api</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
