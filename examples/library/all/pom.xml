<?xml version="1.0" encoding="UTF-8"?>
<!-- All services in one program, with a page for people. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou.examples</groupId>
    <artifactId>library</artifactId>
    <version>0.8.0-SNAPSHOT</version>
  </parent>

  <artifactId>library-all</artifactId>
  <name>Example: library, all</name>

  <properties>
    <doudou.main>library.Library</doudou.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.doudou.examples</groupId>
      <artifactId>library-catalog</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.doudou.examples</groupId>
      <artifactId>library-members</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.doudou.examples</groupId>
      <artifactId>library-loans</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-gateway</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <!-- The page that the gateway serves when each service has a process. -->
      <resource>
        <directory>../web</directory>
        <targetPath>library</targetPath>
      </resource>
    </resources>
  </build>
</project>
