<?xml version="1.0" encoding="UTF-8"?>
<!--
  What a service inherits: JDK 25 wherever Maven runs, the generator on the processor path, tests, and a runnable
  package. A module that sets the property doudou.main runs as: java -jar target/NAME.jar
  A module that does not is a library: a plain jar.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.doudou</groupId>
  <artifactId>doudou-parent</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Doudou parent</name>
  <description>The parent POM of a Doudou service: compiler, annotation processor, tests and packaging.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <doudou.version>0.8.0-SNAPSHOT</doudou.version>
    <!-- The release whose defaults the project has. "doudou svc init" sets it, and "doudou upgrade" raises it.
         A project that keeps this value has the rules of 0.1.0, and is told so when it starts. -->
    <doudou.defaults>0.1.0-unnamed</doudou.defaults>
    <!-- The class with the main method. A module without one is a library. -->
    <doudou.main />
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Further JVM flags for tests, beside those that plugins such as JaCoCo put into argLine. -->
    <doudou.test.flags />
    <argLine />
    <surefire.failIfNoSpecifiedTests>true</surefire.failIfNoSpecifiedTests>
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

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <!-- Copying the libraries would leave the jars of an earlier release beside them. -->
            <execution>
              <?m2e ignore?>
              <id>earlier-libraries</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>clean</goal>
              </goals>
              <configuration>
                <skip>${doudou.library}</skip>
                <excludeDefaultDirectories>true</excludeDefaultDirectories>
                <filesets combine.self="override">
                  <fileset>
                    <directory>${project.build.directory}/lib</directory>
                    <includes>
                      <include>doudou-*.*.*.jar</include>
                    </includes>
                    <excludes>
                      <exclude>doudou*-${doudou.version}.jar</exclude>
                    </excludes>
                  </fileset>
                </filesets>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <!-- Says the order of the build: a path for processors alone does not make Maven build it first. -->
          <dependencies>
            <dependency>
              <groupId>io.doudou</groupId>
              <artifactId>doudou-generator</artifactId>
              <version>${doudou.version}</version>
            </dependency>
          </dependencies>
          <configuration>
            <!-- So that a service may extend an interface of another module. -->
            <parameters>true</parameters>
            <compilerArgs>
              <!-- What the OpenAPI documents say as the version of the service. -->
              <arg>-Adoudou.serviceVersion=${project.version}</arg>
            </compilerArgs>
            <!--
              For executions that a project adds. Without a version, which a project's own path would take over.
            -->
            <annotationProcessorPaths>
              <path>
                <groupId>io.doudou</groupId>
                <artifactId>doudou-generator</artifactId>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <!--
            For each execution, because the arguments and paths of a project's configuration, such as Lombok's, take the
            place of those above, and are joined to these.
          -->
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-Adoudou.defaults=${doudou.defaults}</arg>
                </compilerArgs>
                <annotationProcessorPaths combine.children="append">
                  <path>
                    <groupId>io.doudou</groupId>
                    <artifactId>doudou-generator</artifactId>
                    <version>${doudou.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-Adoudou.defaults=${doudou.defaults}</arg>
                </compilerArgs>
                <annotationProcessorPaths combine.children="append">
                  <path>
                    <groupId>io.doudou</groupId>
                    <artifactId>doudou-generator</artifactId>
                    <version>${doudou.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <!-- Services write to the console directly, so the test JVM talks to Maven over a socket. -->
            <forkNode implementation="org.apache.maven.plugin.surefire.extensions.SurefireForkNodeFactory" />
            <argLine>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${doudou.test.flags} @{argLine}</argLine>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <addMavenDescriptor>false</addMavenDescriptor>
              <manifest>
                <mainClass>${doudou.main}</mainClass>
                <addClasspath>${doudou.runnable}</addClasspath>
                <classpathPrefix>lib/</classpathPrefix>
              </manifest>
              <manifestEntries>
                <Doudou-Version>${doudou.version}</Doudou-Version>
              </manifestEntries>
              <!--
                No Enable-Native-Access: with it Netty takes memory from the C library, and preparing those calls is an
                eighth of what a start costs. A service that has native libraries of its own adds the entry.
              -->
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <execution>
              <?m2e ignore?>
              <id>libraries</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <skip>${doudou.library}</skip>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
                <!-- The date of a jar says nothing about its content. -->
                <overWriteReleases>true</overWriteReleases>
                <overWriteSnapshots>true</overWriteSnapshots>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <?m2e ignore?>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- POM properties cannot be negated, so the two questions about doudou.main are answered here. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>kind-of-module</id>
            <phase>initialize</phase>
            <goals>
              <goal>regex-properties</goal>
            </goals>
            <configuration>
              <regexPropertySettings>
                <regexPropertySetting>
                  <name>doudou.runnable</name>
                  <value>main=${doudou.main}</value>
                  <regex>^main=.+$</regex>
                  <replacement>true</replacement>
                  <failIfNoMatch>false</failIfNoMatch>
                </regexPropertySetting>
                <regexPropertySetting>
                  <name>doudou.library</name>
                  <value>main=${doudou.main}</value>
                  <regex>^main=$</regex>
                  <replacement>true</replacement>
                  <failIfNoMatch>false</failIfNoMatch>
                </regexPropertySetting>
              </regexPropertySettings>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Eclipse and VS Code build into a folder of their own, so that Maven and the commands never ship their classes. -->
    <profile>
      <id>doudou-in-eclipse</id>
      <activation>
        <property>
          <name>m2e.version</name>
        </property>
      </activation>
      <build>
        <directory>${project.basedir}/target/ide</directory>
      </build>
    </profile>
    <!--
      Maven compiles nothing for a new resource alone, and keeps the copy of a renamed one. So after a change of the migrations,
      their copies and the classes go, and the generator checks the versions again.
    -->
    <profile>
      <id>doudou-migrations</id>
      <activation>
        <file>
          <exists>${basedir}/src/main/resources/db/migration</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>changed-migrations</id>
                <phase>validate</phase>
                <goals>
                  <goal>uptodate-property</goal>
                </goals>
                <configuration>
                  <name>doudou.sameMigrations</name>
                  <value>true</value>
                  <else>false</else>
                  <fileSet>
                    <directory>${project.basedir}/src/main/resources/db/migration</directory>
                    <outputDirectory>${project.build.outputDirectory}/db/migration</outputDirectory>
                    <includes>
                      <include>**/*.sql</include>
                    </includes>
                  </fileSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>earlier-migrations</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <skip>${doudou.sameMigrations}</skip>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets combine.self="override">
                    <fileset>
                      <directory>${project.build.outputDirectory}</directory>
                      <includes>
                        <include>db/migration/**</include>
                        <include>**/*.class</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- -Dtest=OneTest also reaches the API modules that are built first. Where tests exist, a misspelt name still fails. -->
    <profile>
      <id>doudou-no-tests</id>
      <activation>
        <file>
          <missing>${basedir}/src/test/java</missing>
        </file>
      </activation>
      <properties>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <!--
      In the folder of a system's service, it also reaches the services that the tests start. They lie outside of that folder,
      so the pattern does not match, and leaves a value that is not "true".
    -->
    <profile>
      <id>doudou-one-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>module-of-the-test</id>
                <phase>initialize</phase>
                <goals>
                  <goal>regex-property</goal>
                </goals>
                <configuration>
                  <name>surefire.failIfNoSpecifiedTests</name>
                  <value>${surefire.failIfNoSpecifiedTests}|${maven.multiModuleProjectDirectory}|${project.basedir}</value>
                  <regex>(?i)^(\w+)\|(.+)\|\2([/\\].*)?$</regex>
                  <replacement>$1</replacement>
                  <failIfNoMatch>false</failIfNoMatch>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      Maven also keeps the copy of a removed migration, such as that of another branch. So each build copies them anew.
    -->
    <profile>
      <id>doudou-copied-migrations</id>
      <activation>
        <file>
          <exists>${basedir}/target/classes/db/migration</exists>
        </file>
      </activation>
      <properties>
        <maven.jar.forceCreation>true</maven.jar.forceCreation>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>copied-migrations</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets combine.self="override">
                    <fileset>
                      <directory>${project.build.directory}</directory>
                      <includes>
                        <include>classes/db/migration/**</include>
                        <include>test-classes/db/migration/**</include>
                        <!-- With these, migrations from another artifact would not be extracted again. -->
                        <include>dependency-maven-plugin-markers/**</include>
                      </includes>
                      <excludes>
                        <exclude>**/*.class</exclude>
                      </excludes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
