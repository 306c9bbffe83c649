<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>raft-collections</artifactId>
  <name>Raft node: collections of MapDB</name>
  <description>Eclipse Collections as released, without the signature of its jars. The JVM keeps no class of a signed jar in a start cache, and reads the sums of all 5,700 files in it each time a node starts: a third of the whole start.</description>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Unpacking updates directory timestamps. In target/classes, that would rebuild this jar and all its dependents every time. -->
      <resource><directory>${project.build.directory}/released</directory></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/released</outputDirectory>
              <excludes>META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA</excludes>
              <artifactItems>
                <artifactItem><groupId>org.eclipse.collections</groupId><artifactId>eclipse-collections</artifactId></artifactItem>
                <artifactItem><groupId>org.eclipse.collections</groupId><artifactId>eclipse-collections-api</artifactId></artifactItem>
                <artifactItem><groupId>org.eclipse.collections</groupId><artifactId>eclipse-collections-forkjoin</artifactId></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
