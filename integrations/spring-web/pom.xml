<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.swell</groupId>
    <artifactId>swell-parent</artifactId>
    <version>0.13.0-SNAPSHOT</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>swell-web-spring-boot-starter</artifactId>
  <name>Swell for a web application</name>
  <description>The starter, Kubernetes and the live page in one jar, with a Jackson that no other library finds. Only for web and gRPC servers.</description>
  <properties>
    <module.name>io.swell.spring.web</module.name>
    <pekko-bom.version>${pekko-discovery-tests.version}</pekko-bom.version>
  </properties>
  <dependencies>
    <!-- In the jar. They are optional, so that an application does not get them a second time. -->
    <dependency>
      <groupId>io.swell</groupId>
      <artifactId>swell-spring-boot-starter</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion><groupId>io.swell</groupId><artifactId>swell-http</artifactId></exclusion>
        <exclusion><groupId>org.springframework.boot</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.swell</groupId><artifactId>swell-kubernetes</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.swell</groupId><artifactId>swell-page</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.module</groupId><artifactId>jackson-module-parameter-names</artifactId><optional>true</optional></dependency>

    <!-- What those need beside the jar. The application has Spring Boot already. -->
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-typed_${scala.binary}</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-discovery_${scala.binary}</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-http_${scala.binary}</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-http-spray-json_${scala.binary}</artifactId></dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${scala.binary}</artifactId>
      <exclusions>
        <exclusion><groupId>org.lmdbjava</groupId><artifactId>lmdbjava</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.lightbend.akka.management</groupId>
      <artifactId>akka-management-cluster-bootstrap_${scala.binary}</artifactId>
      <!-- It names older versions, and all parts of Akka must have one. -->
      <exclusions>
        <exclusion><groupId>com.typesafe.akka</groupId><artifactId>akka-actor_${scala.binary}</artifactId></exclusion>
        <exclusion><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster_${scala.binary}</artifactId></exclusion>
        <exclusion><groupId>com.typesafe.akka</groupId><artifactId>akka-stream_${scala.binary}</artifactId></exclusion>
        <exclusion><groupId>com.typesafe.akka</groupId><artifactId>akka-http-core_${scala.binary}</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise a second build would merge the merged jar, and keep its old classes. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <artifactSet>
            <includes>
              <include>io.swell</include>
              <include>com.fasterxml.jackson.*</include>
              <!-- It must use the relocated Jackson. It keeps its package, which is also the path of its settings. -->
              <include>com.typesafe.akka:akka-serialization-jackson_${scala.binary}</include>
              <include>org.webjars.npm:uplot</include>
            </includes>
          </artifactSet>
          <relocations>
            <relocation><pattern>com.fasterxml.jackson</pattern><shadedPattern>io.swell.shaded.jackson</shadedPattern></relocation>
            <!-- Spring would serve a WebJar at the application's port. -->
            <relocation><pattern>META-INF/resources/webjars</pattern><shadedPattern>META-INF/swell/webjars</shadedPattern></relocation>
            <relocation>
              <pattern>META-INF/maven/org\.webjars\.npm</pattern>
              <shadedPattern>META-INF/swell/webjars</shadedPattern>
              <rawString>true</rawString>
            </relocation>
          </relocations>
          <filters>
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <exclude>module-info.class</exclude>
                <exclude>META-INF/versions/**</exclude>
                <exclude>META-INF/swell/lib/**</exclude>
              </excludes>
            </filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>reference.conf</resource></transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE</resource></transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/NOTICE</resource></transformer>
          </transformers>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Maven Central requires a jar of Javadoc. This one has the notice that names the artifacts with the classes. -->
      <id>javadoc</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <includes><include>META-INF/NOTICE</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
