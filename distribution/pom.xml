<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>lockstep-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep: archive</name>
  <description>The lockstep command with all its dependencies, as an archive that can be unpacked anywhere.</description>

  <properties>
    <!-- This module is not a library, so it is not installed, deployed or signed. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <gpg.skip>true</gpg.skip>

    <command.jar>${project.basedir}/../command/cli/target/lockstep-cli-${project.version}.jar</command.jar>
    <tools.jar>${project.build.directory}/tla2tools.jar</tools.jar>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-cli</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>files-for-shells</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.command}</executable>
              <arguments>
                <argument>@${jvm.options}/first-tier.args</argument>
                <argument>@${jvm.options}/collector.args</argument>
                <argument>-cp</argument>
                <!-- The manifest of this jar lists the other jars. -->
                <argument>${command.jar}</argument>
                <argument>dev.lockstep.cli.InstalledFiles</argument>
                <argument>${project.basedir}/../lockstep</argument>
                <argument>${project.build.directory}/installed</argument>
                <argument>${command.jar}</argument>
                <argument>${project.basedir}/../command/cli/target/lib</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>tla2tools-jar</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.command}</executable>
              <arguments>
                <argument>@${jvm.options}/first-tier.args</argument>
                <argument>@${jvm.options}/collector.args</argument>
                <argument>-cp</argument>
                <argument>${command.jar}</argument>
                <argument>dev.lockstep.cli.internal.jar.build.ToolsJar</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${tools.jar}</argument>
                <argument>${project.version}</argument>
                <argument>${project.build.outputTimestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Lists the licences of the third-party libraries in the archive. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>licenses-of-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <acceptPomPackaging>true</acceptPomPackaging>
              <excludedGroups>dev\.lockstep</excludedGroups>
              <excludedScopes>test</excludedScopes>
              <outputDirectory>${project.build.directory}/installed/lib</outputDirectory>
              <thirdPartyFilename>LICENSES.txt</thirdPartyFilename>
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>lockstep-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <!-- A fixed owner keeps the archive reproducible, whichever user builds it. -->
              <overrideUid>0</overrideUid>
              <overrideGid>0</overrideGid>
              <overrideUserName>root</overrideUserName>
              <overrideGroupName>root</overrideGroupName>
              <descriptors>
                <descriptor>src/main/assembly/archive.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      A module with the packaging "pom" runs no tests by default. These tests run after the phase "package", because they read
      the archive and tla2tools.jar.
    -->
    <profile>
      <id>check-archive</id>
      <activation>
        <property>
          <name>skipTests</name>
          <value>!true</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <!-- The tests read only the zip file. Compressing the jars again for both formats would take half a minute. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <configuration>
              <formats>
                <format>zip</format>
              </formats>
              <recompressZippedFiles>false</recompressZippedFiles>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <!-- Incremental compilation would warn that the module has no main classes. -->
                  <useIncrementalCompilation>false</useIncrementalCompilation>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>check-archive</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <systemPropertyVariables>
                    <lockstep.archive>${project.build.directory}/lockstep-${project.version}.zip</lockstep.archive>
                    <lockstep.tools>${tools.jar}</lockstep.tools>
                    <lockstep.repository>${settings.localRepository}</lockstep.repository>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
