<?xml version="1.0" encoding="UTF-8"?>
<!-- A library: three services, each a module with a program of its own, and all of them in one program. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>doudou-parent</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../../release/parent/pom.xml</relativePath>
  </parent>

  <groupId>io.doudou.examples</groupId>
  <artifactId>library</artifactId>
  <packaging>pom</packaging>
  <name>Example: library</name>

  <properties>
    <doudou.defaults>0.8.0</doudou.defaults>
  </properties>

  <modules>
    <module>contracts</module>
    <module>catalog</module>
    <module>members</module>
    <module>loans</module>
    <module>all</module>
  </modules>
</project>
