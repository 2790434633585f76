<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.swell</groupId>
    <artifactId>swell-bom</artifactId>
    <version>0.13.0-SNAPSHOT</version>
  </parent>
  <artifactId>swell-akka-2.6-bom</artifactId>
  <packaging>pom</packaging>
  <name>Swell BOM for Akka 2.6</name>
  <description>Swell's BOM with the last Akka 2.6, and the last Akka HTTP and Akka Management for it.</description>

  <properties>
    <akka.version>2.6.21</akka.version>
    <akka-http.version>10.2.10</akka-http.version>
    <akka-management.version>1.1.4</akka-management.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-serialization-jackson_2.13</artifactId>
        <version>${akka.version}</version>
        <!-- It has a known fault, and Swell brings its maintained fork. -->
        <exclusions>
          <exclusion><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
