
    <dependency>
      <groupId>io.doudou</groupId>
      <artifactId>doudou-data</artifactId>
    </dependency>
    <!-- H2 is included. For another database: doudou add postgresql -->
    <!-- Sends the connection pool's log messages to the service's log. With Logback, remove this. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>2.0.20</version>
      <scope>runtime</scope>
    </dependency>
