<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>raft-backup</artifactId>
  <name>Raft node: backup commands</name>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-engine</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-tls</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-picocli</artifactId></dependency>
    <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-x25519</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>patience</artifactId><scope>test</scope></dependency>
    <!-- For backups to a bucket. Other processes never load these classes. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId></dependency>
    <!-- Lets a Kubernetes service account assume its AWS IAM role. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId></dependency>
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
