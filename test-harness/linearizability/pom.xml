<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>linearizability</artifactId>
  <name>Test harness: linearizability checker</name>
  <description>Decides whether a history of concurrent operations is linearizable. Depends on the JDK alone</description>
  <properties>
    <!-- Applications use this module as a library. -->
    <maven.compiler.release>${library.release}</maven.compiler.release>
  </properties>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>seeds</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifest><mainClass>sys.storage.harness.linearizability.command.CheckCommand</mainClass></manifest></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
