<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>raft-engine</artifactId>
  <name>Raft node: engine</name>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-disk</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-core</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-client</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-etcd-api</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-collections</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.mapdb</groupId><artifactId>mapdb</artifactId></dependency>
    <!-- MapDB needs the hash functions of this library. -->
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>memory-disk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>patience</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>seeds</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The tests of the server use fixtures of this module. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
