<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{3}</pattern></encoder>
  </appender>
  <logger name="akka" level="WARN"/>
  <logger name="akka.cluster.sbr" level="INFO"/>
  <logger name="io.swell" level="INFO"/>
  <root level="WARN"><appender-ref ref="STDOUT"/></root>
</configuration>
