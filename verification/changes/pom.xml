<?xml version="1.0" encoding="UTF-8"?>
<!-- Two versions of a program, compiled and run side by side. Not shipped: it holds nothing but tests. -->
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

  <artifactId>doudou-changes</artifactId>
  <name>Doudou changes</name>
  <description>Old and new versions of interfaces and tables side by side; not shipped.</description>

  <dependencies>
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
      <artifactId>doudou-bson</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-data</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.annotation</groupId>
      <artifactId>jakarta.annotation-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.validation</groupId>
      <artifactId>jakarta.validation-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.flywaydb</groupId>
      <artifactId>flyway-database-postgresql</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
