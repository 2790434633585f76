<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>pekko-2</artifactId>
  <version>1</version>
  <description>The libraries of a service on Pekko 2, for .ci/pekko2 and .ci/stacks.</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.swell</groupId><artifactId>swell-pekko2-bom</artifactId><version>0.13.0-SNAPSHOT</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>with-swell</id>
      <dependencies>
        <dependency><groupId>io.swell</groupId><artifactId>swell-pekko2</artifactId></dependency>
        <dependency><groupId>io.swell</groupId><artifactId>swell-pekko2-page</artifactId></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
