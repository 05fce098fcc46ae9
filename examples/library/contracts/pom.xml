<?xml version="1.0" encoding="UTF-8"?>
<!-- What the services promise each other: interfaces, from which routes and clients are made. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou.examples</groupId>
    <artifactId>library</artifactId>
    <version>0.8.0-SNAPSHOT</version>
  </parent>

  <artifactId>library-contracts</artifactId>
  <name>Example: library, contracts</name>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
    </dependency>
  </dependencies>
</project>
