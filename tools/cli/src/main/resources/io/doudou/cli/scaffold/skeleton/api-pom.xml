<!-- The interface and its records: what callers depend on. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>${doudou:package}</groupId>
    <artifactId>${doudou:project}</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>${doudou:project}-api</artifactId>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-http-client</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.validation</groupId>
      <artifactId>jakarta.validation-api</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.annotation</groupId>
      <artifactId>jakarta.annotation-api</artifactId>
    </dependency>
  </dependencies>
</project>
