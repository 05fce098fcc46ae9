<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>doudou-parent</artifactId>
    <version>VERSION</version>
    <relativePath />
  </parent>

  <groupId>sample</groupId>
  <artifactId>doudou-sample</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <name>Doudou Sample</name>
  <description>KINDS on Sample.</description>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-core</artifactId>
    </dependency>
    <!-- The client library of Sample goes here. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
