<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.swell</groupId>
    <artifactId>swell-parent</artifactId>
    <version>0.13.0-SNAPSHOT</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>swell-sharding</artifactId>
  <name>Swell for Sharded Daemon Process</name>
  <description>Scale targets for sharded daemon processes and projections.</description>
  <properties>
    <module.name>io.swell.sharding</module.name>
  </properties>
  <dependencies>
    <!-- The rest of the Jackson that Akka names, for programs with an actor system of their own or with JSON for Scala. -->
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.module</groupId><artifactId>jackson-module-scala_${scala.binary}</artifactId></dependency>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-sharding-typed_${scala.binary}</artifactId>
      <version>${akka.version}</version>
    </dependency>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
