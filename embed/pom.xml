<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.swell</groupId>
    <artifactId>swell-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>
  <artifactId>swell</artifactId>
  <name>Swell</name>
  <description>Swell inside an Akka ActorSystem: what a service depends on.</description>
  <properties>
    <module.name>io.swell</module.name>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-controller-actor</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-handle-actor</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-replica-actor</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <!--
      akka-stream and akka-slf4j come with akka-cluster-typed, in the version that the service has chosen for it. Named here,
      they would keep Swell's version, and Akka refuses to start with mixed versions.
    -->
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-http-core_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- These tests mostly wait for the cluster's timeouts. -->
          <forkCount>2</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
