<?xml version="1.0" encoding="UTF-8"?>
<!-- The template of the projects that MavenProjects.java writes. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>@parent@</artifactId>
    <version>@version@</version>
    <relativePath />
  </parent>

  <groupId>@group@</groupId>
  <artifactId>@name@</artifactId>
  <packaging>pom</packaging>

  @content@

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>validate</phase>
            <goals>
              <goal>list</goal>
            </goals>
            <configuration>
              <outputFile>list</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>sources</id>
            <phase>validate</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <!-- Their jars lack a license with its copyright line, or the notices of code by others. Their source files have them. -->
              <includeGroupIds>com.google.auth,com.google.code.findbugs,io.methvin,org.ow2.asm</includeGroupIds>
              <includeScope>runtime</includeScope>
              <classifier>sources</classifier>
              <failOnMissingClassifierArtifact>true</failOnMissingClassifierArtifact>
              <outputDirectory>@sources@</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
