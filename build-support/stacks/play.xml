<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>oldest-pekko</artifactId>
  <version>1</version>
  <description>The libraries of a service on Play 3.0, which has the oldest Pekko, for .ci/links and .ci/stacks.</description>

  <dependencies>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
    <dependency><groupId>org.playframework</groupId><artifactId>play-guice_2.13</artifactId><version>3.0.12</version></dependency>
    <dependency><groupId>org.playframework</groupId><artifactId>play-pekko-http-server_2.13</artifactId><version>3.0.12</version></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-typed_2.13</artifactId><version>1.0.3</version></dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-serialization-jackson_2.13</artifactId>
      <version>1.0.3</version>
      <exclusions>
        <exclusion><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>with-swell</id>
      <dependencies>
        <dependency><groupId>io.swell</groupId><artifactId>swell-pekko</artifactId><version>0.13.0-SNAPSHOT</version></dependency>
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
