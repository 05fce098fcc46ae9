<?xml version="1.0" encoding="UTF-8"?>
<!-- The smallest service. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <!-- region: parent -->
    <groupId>io.doudou</groupId>
    <artifactId>doudou-parent</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <!-- endregion -->
    <relativePath>../../release/parent/pom.xml</relativePath>
  </parent>

  <groupId>io.doudou.examples</groupId>
  <artifactId>example-hello</artifactId>
  <name>Example: hello</name>

  <properties>
    <doudou.defaults>0.8.0</doudou.defaults>
    <doudou.main>hello.Hello</doudou.main>
  </properties>

  <dependencies>
    <!-- region: dependency -->
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
    </dependency>
    <!-- endregion -->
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
  </dependencies>
</project>
