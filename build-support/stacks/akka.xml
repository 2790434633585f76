<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>oldest-akka</artifactId>
  <version>1</version>
  <description>The libraries of a service on the oldest Akka, for .ci/links, .ci/oldest-akka and .ci/stacks.</description>

  <properties>
    <jackson.version>2.23.1</jackson.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
    <!-- The oldest that Swell supports. Your own build does not need this line. -->
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><version>1.4.0</version></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster-typed_2.13</artifactId><version>2.6.21</version></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-http-core_2.13</artifactId><version>10.2.10</version></dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-serialization-jackson_2.13</artifactId>
      <version>2.6.21</version>
      <exclusions>
        <exclusion><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>with-swell</id>
      <dependencies>
        <dependency><groupId>io.swell</groupId><artifactId>swell</artifactId><version>0.13.0-SNAPSHOT</version></dependency>
      </dependencies>
    </profile>
    <!-- The oldest versions of further libraries that a program may have pinned. -->
    <profile>
      <id>links</id>
      <dependencies>
        <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>1.9.17</version></dependency>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.36</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
