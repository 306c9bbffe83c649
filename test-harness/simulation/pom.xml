<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>simulation</artifactId>
  <name>Test harness: simulation</name>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-core</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-client</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-engine</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-backup</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-disk</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>memory-disk</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>mutation</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>kubernetes-model</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>linearizability</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raftcluster-crd</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raftcluster-operator</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId></dependency>
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.core</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>seeds</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The class path of `make simulate`. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
