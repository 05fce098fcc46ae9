<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>${doudou:systemGroup}</groupId>
    <artifactId>${doudou:system}</artifactId>
    <version>${doudou:systemVersion}</version>
  </parent>
  <artifactId>${doudou:project}</artifactId>
</project>
