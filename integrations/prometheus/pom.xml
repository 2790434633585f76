<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.swell</groupId>
    <artifactId>swell-parent</artifactId>
    <version>0.13.0-SNAPSHOT</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>swell-prometheus</artifactId>
  <name>Swell for Prometheus</name>
  <description>Metrics of a node at /metrics of its management endpoint. On the class path it is enough.</description>
  <properties>
    <module.name>io.swell.node.prometheus</module.name>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
