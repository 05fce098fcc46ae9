<!-- The implementation, the main class and what they need. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>${doudou:package}</groupId>
    <artifactId>${doudou:project}</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>${doudou:project}-service</artifactId>

  <properties>
    <doudou.main>${doudou:package}.service.Main</doudou.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>${doudou:package}</groupId>
      <artifactId>${doudou:project}-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
    </dependency>${doudou:dependency}
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- Without a version, so that the Dockerfile finds one file. -->
    <finalName>${project.artifactId}</finalName>
  </build>
</project>
