<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>raft-server</artifactId>
  <name>Raft node: server</name>
  <properties>
    <jib.skip>false</jib.skip>
  </properties>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-disk</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-core</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-client</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-etcd-api</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency>
      <groupId>io.grpc</groupId><artifactId>grpc-services</artifactId>
      <exclusions>
        <!-- Needed only to log gRPC calls as JSON, which members do not do. -->
        <exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></exclusion>
        <exclusion><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.javalin</groupId><artifactId>javalin</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.websocket</groupId><artifactId>jetty-websocket-jetty-client</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.mapdb</groupId><artifactId>mapdb</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-collections</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <!-- For backups to a bucket. Other processes never load these classes. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <!-- Lets a Kubernetes service account assume its AWS IAM role. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>memory-disk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>patience</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The class path of bin/raft-node. -->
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
      <plugin>
        <groupId>com.google.cloud.tools</groupId><artifactId>jib-maven-plugin</artifactId>
        <configuration>
          <to><image>${image.registry}/raft-node:${image.tag}</image></to>
          <container>
            <mainClass>sys.storage.raft.node.Main</mainClass>
            <entrypoint>/opt/java/bin/java,-XX:+UnlockDiagnosticVMOptions,-XX:ArchiveRelocationMode=0,-XX:AOTCache=/app/raft-node.aot,-cp,@/app/jib-classpath-file,sys.storage.raft.node.Main</entrypoint>
          </container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
