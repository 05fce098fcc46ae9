<?xml version="1.0" encoding="UTF-8"?>
<!-- A service outside of the source tree of Doudou. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>hello</groupId>
  <artifactId>hello</artifactId>
  <version>1</version>

  <properties>
    <!-- region: defaults -->
    <doudou.defaults>0.8.0</doudou.defaults>
    <!-- endregion -->
    <doudou.main>hello.Hello</doudou.main>
  </properties>

  <!-- region: coordinates -->
  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>doudou-parent</artifactId>
    <version>0.8.0</version>
  </parent>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
    </dependency>
  </dependencies>
  <!-- endregion -->
</project>
