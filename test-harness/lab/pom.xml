<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lab</artifactId>
  <name>Test harness: lab</name>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-client</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-server</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-etcd-api</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raftcluster-crd</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raftcluster-operator</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>local-kubernetes</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>patience</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>fixtures</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>linearizability</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>mutation</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>simulation</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>testbed</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>bench</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>spec</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>seeds</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <!-- Helm itself, for the test of the chart. -->
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The class path of bin/lab and of every process that it starts. -->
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
  <profiles>
    <profile>
      <!-- The long tests of this module mostly wait for the timers of real members, so several classes share a core. -->
      <id>side-by-side</id>
      <activation><property><name>member.forks</name></property></activation>
      <properties>
        <forkCount>${member.forks}</forkCount>
        <test.compilers>-XX:TieredStopAtLevel=1</test.compilers>
      </properties>
    </profile>
    <profile>
      <id>e2e</id>
      <activation><property><name>e2e</name></property></activation>
      <properties><maven.test.skip>false</maven.test.skip></properties>
    </profile>
    <profile>
      <!-- helm-java selects its native library by itself, except on Linux for Arm.
           It expects the architecture arm64, but the JVM reports aarch64. -->
      <id>linux-aarch64</id>
      <activation><os><name>linux</name><arch>aarch64</arch></os></activation>
      <dependencies>
        <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>linux-arm64</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
