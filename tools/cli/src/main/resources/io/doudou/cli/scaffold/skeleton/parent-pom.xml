<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>doudou-parent</artifactId>
    <version>${doudou:version}</version>
    <relativePath />
  </parent>

  <groupId>${doudou:package}</groupId>
  <artifactId>${doudou:project}</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <!-- Empty, or the project would inherit the license of Doudou. -->
  <licenses>
    <license />
  </licenses>

  <properties>
    <doudou.defaults>${doudou:defaults}</doudou.defaults>
  </properties>

  <modules>
    <module>api</module>
    <module>service</module>
  </modules>
</project>
