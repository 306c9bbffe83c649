<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>sys.storage</groupId><artifactId>raftcluster</artifactId><version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>raft-server</artifactId>
  <name>Raft node: server</name>
  <properties>
    <jib.skip>false</jib.skip>
  </properties>
  <dependencies>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-engine</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-tls</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-etcd-link</artifactId></dependency>
    <!-- Only Main uses these two modules, so that one image has all commands. -->
    <dependency><groupId>sys.storage</groupId><artifactId>raft-tools</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-backup</artifactId></dependency>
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
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>raft-picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${byte-buddy.version}</version><scope>test</scope></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><version>${byte-buddy.version}</version><scope>test</scope></dependency>
    <!-- javac warns about Byte Buddy's annotations unless it finds these. -->
    <dependency><groupId>com.github.spotbugs</groupId><artifactId>spotbugs-annotations</artifactId><version>${spotbugs.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>linearizability</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>memory-disk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>mutation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>patience</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>sys.storage</groupId><artifactId>seeds</artifactId><scope>test</scope></dependency>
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
          <execution>
            <!-- Tests run before the jars exist, so JvmOptionsTest needs a list of its own. -->
            <id>member-classpath</id>
            <phase>process-test-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/member-classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <member.classes>${project.build.outputDirectory}</member.classes>
            <member.classpath.file>${project.build.directory}/member-classpath</member.classpath.file>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.google.cloud.tools</groupId><artifactId>jib-maven-plugin</artifactId>
        <configuration>
          <from><image>${image.memberBase}</image></from>
          <extraDirectories>
            <paths combine.children="append">
              <path><from>${project.basedir}/src/main/image-root</from><into>/</into></path>
              <path><from>${images.directory}/volume</from><into>/</into></path>
            </paths>
            <permissions combine.children="append">
              <permission><file>/usr/bin/raft-node</file><mode>755</mode></permission>
              <!-- Docker copies this mode to a new volume, so any user ID works. The member's files are private. -->
              <permission><file>/data</file><mode>777</mode></permission>
            </permissions>
          </extraDirectories>
          <to><image>${image.registry}/raft-node:${image.tag}</image></to>
          <container>
            <mainClass>sys.storage.raft.server.Main</mainClass>
            <volumes><volume>/data</volume></volumes>
            <entrypoint>/opt/java/bin/java,-Draft.image=true,-XX:+UnlockDiagnosticVMOptions,-XX:ArchiveRelocationMode=0,-XX:AOTCache=/app/raft-node.aot,-cp,@/app/jib-classpath-file,sys.storage.raft.server.Main</entrypoint>
          </container>
        </configuration>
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
      <!-- A build without tests creates no test jars, so it must not ask for them. -->
      <id>fixtures</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>sys.storage</groupId><artifactId>raft-engine</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>sys.storage</groupId><artifactId>raft-tls</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>sys.storage</groupId><artifactId>raft-backup</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
