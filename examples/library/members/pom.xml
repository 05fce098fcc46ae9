<?xml version="1.0" encoding="UTF-8"?>
<!-- Members and what they should be told. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou.examples</groupId>
    <artifactId>library</artifactId>
    <version>0.8.0-SNAPSHOT</version>
  </parent>

  <artifactId>library-members</artifactId>
  <name>Example: library, members</name>

  <properties>
    <doudou.main>library.members.service.Members</doudou.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.doudou.examples</groupId>
      <artifactId>library-contracts</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-data</artifactId>
    </dependency>
    <!-- Sends the connection pool's log messages to the service's log. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
