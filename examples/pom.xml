<?xml version="1.0" encoding="UTF-8"?>
<!-- Only lists the examples. Each example has a POM of its own that can be copied out of the tree. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.doudou.examples</groupId>
  <artifactId>examples</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Doudou examples</name>

  <modules>
    <module>hello</module>
    <module>shop</module>
    <module>files</module>
    <module>types</module>
    <module>micro</module>
    <module>gosd</module>
    <module>folder</module>
    <module>jsonrpc</module>
    <module>protofirst</module>
    <module>lombok</module>
    <module>library</module>
    <module>ownparent</module>
    <module>login</module>
    <module>front</module>
    <module>chat</module>
    <module>construction</module>
    <module>recipes</module>
    <module>agent</module>
  </modules>
</project>
