<?xml version="1.0" encoding="UTF-8"?>
<!-- The code of the manual's guides, a package for each subject. -->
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
  <artifactId>example-recipes</artifactId>
  <name>Example: recipes</name>

  <properties>
    <doudou.defaults>0.8.0</doudou.defaults>
    <doudou.main>quotes.Quotes</doudou.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-data</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.validation</groupId>
      <artifactId>jakarta.validation-api</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.annotation</groupId>
      <artifactId>jakarta.annotation-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <!-- region: csv -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
      <version>1.14.1</version>
    </dependency>
    <!-- endregion -->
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
