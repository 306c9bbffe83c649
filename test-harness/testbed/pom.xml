<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>testbed</artifactId>
  <name>Test harness: local clusters, load and faults</name>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-server</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raftcluster-operator</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>local-kubernetes</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>patience</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>fixtures</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>linearizability</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>simulation</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
  </dependencies>
</project>
