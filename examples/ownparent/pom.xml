<?xml version="1.0" encoding="UTF-8"?>
<!-- A service whose POM does not inherit from doudou-parent. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.doudou.examples</groupId>
  <artifactId>example-ownparent</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <name>Example: ownparent</name>

  <!-- region: versions -->
  <properties>
    <doudou.version>0.8.0-SNAPSHOT</doudou.version>
    <doudou.defaults>0.8.0</doudou.defaults>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.doudou</groupId>
        <artifactId>doudou-bom</artifactId>
        <version>${doudou.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <!-- endregion -->

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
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

  <build>
    <plugins>
      <!-- region: generator -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Adoudou.defaults=${doudou.defaults}</arg>
            <arg>-Adoudou.serviceVersion=${project.version}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>io.doudou</groupId>
              <artifactId>doudou-generator</artifactId>
              <version>${doudou.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <!-- endregion -->
      <!-- region: jdk -->
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- endregion -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
        <!-- Only for Doudou's own build: Maven does not order modules by their processor paths. -->
        <dependencies>
          <dependency>
            <groupId>io.doudou</groupId>
            <artifactId>doudou-generator</artifactId>
            <version>${doudou.version}</version>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
    </plugins>
  </build>
</project>
