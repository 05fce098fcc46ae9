<?xml version="1.0" encoding="UTF-8"?>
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

  <artifactId>doudou-text</artifactId>
  <name>Doudou text</name>
  <description>The rules of the project that need no compiled class, as tests; not shipped.</description>

  <properties>
    <!--
      The formatter works with the compiler's own packages, and makes much short-lived garbage on all cores. The second stage of
      the JIT would cost it more processor time than it saves.
    -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:-UseSerialGC -XX:+UseParallelGC -Xms400m -Xmn300m --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argLine>
  </properties>

  <!-- No module of the product belongs here: these rules must run before it is compiled. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.googlejavaformat</groupId>
      <artifactId>google-java-format</artifactId>
      <classifier>all-deps</classifier>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- Only tests use these classes, so they are compiled like tests, without starting Error Prone. -->
            <id>default-compile</id>
            <configuration>
              <proc>none</proc>
              <compilerArgs combine.self="override">
                <arg>-Xlint:all</arg>
                <arg>-Werror</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.self="override" />
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
