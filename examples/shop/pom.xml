<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.doudou</groupId>
    <artifactId>doudou-parent</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../../release/parent/pom.xml</relativePath>
  </parent>

  <groupId>shop</groupId>
  <artifactId>shop</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <!-- Empty, or the project would inherit the license of Doudou. -->
  <licenses>
    <license />
  </licenses>

  <properties>
    <doudou.defaults>0.8.0</doudou.defaults>
    <doudou.system>true</doudou.system>
  </properties>

  <modules>
    <module>catalog-api</module>
    <module>catalog</module>
    <module>orders-api</module>
    <module>orders</module>
    <module>payments-api</module>
    <module>payments</module>
    <module>gateway</module>
    <module>accounts</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou</artifactId>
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
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
