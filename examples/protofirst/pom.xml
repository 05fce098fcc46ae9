<?xml version="1.0" encoding="UTF-8"?>
<!-- A service that begins with a .proto file. -->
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
  <artifactId>example-protofirst</artifactId>
  <name>Example: protofirst</name>

  <properties>
    <doudou.main>parcels.v1.Depot</doudou.main>
    <doudou.defaults>0.8.0</doudou.defaults>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
    </dependency>
    <!-- Has google/protobuf/timestamp.proto. No class of it is needed where the service runs. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <version>4.37.1</version>
      <scope>provided</scope>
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
      <!-- region: plugin -->
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>5.1.14</version>
        <configuration>
          <protoc>4.37.1</protoc>
          <javaEnabled>false</javaEnabled>
          <plugins>
            <plugin kind="jvm-maven">
              <groupId>io.doudou</groupId>
              <artifactId>doudou-protoc</artifactId>
              <version>${doudou.version}</version>
              <mainClass>io.doudou.protoc.ProtocPlugin</mainClass>
              <options>defaults=${doudou.defaults}</options>
            </plugin>
          </plugins>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- endregion -->
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <!-- Says the order of the build, where the plugin of protoc is a module of it. -->
          <dependencies>
            <dependency>
              <groupId>io.doudou</groupId>
              <artifactId>doudou-protoc</artifactId>
              <version>${doudou.version}</version>
            </dependency>
          </dependencies>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
