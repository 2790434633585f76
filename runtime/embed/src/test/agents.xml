<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.swell</groupId>
  <artifactId>swell-test-agents</artifactId>
  <version>1</version>
  <description>Files for .ci/agents. OpenTelemetry's API has its first version on purpose.</description>
  <dependencies>
    <dependency><groupId>io.kamon</groupId><artifactId>kamon-bundle_2.13</artifactId><version>2.7.5</version></dependency>
    <dependency><groupId>io.kamon</groupId><artifactId>kamon-core_2.13</artifactId><version>2.7.5</version></dependency>
    <dependency><groupId>io.kamon</groupId><artifactId>kanela-agent</artifactId><version>1.0.18</version></dependency>
    <dependency><groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent</artifactId><version>2.34.0</version></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>1.0.0</version></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-context</artifactId><version>1.0.0</version></dependency>
  </dependencies>
</project>
