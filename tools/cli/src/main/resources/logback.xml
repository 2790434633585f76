<configuration>
  <conversionRule conversionWord="trace" class="io.swell.cli.text.StackTraceText"/>
  <!-- To standard error, so that results and tables have standard output to themselves. -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <charset>UTF-8</charset>
      <!-- One line each: an error message with a line break must not look like a line of its own, nor control the terminal. -->
      <!-- At most 50 lines of a stack trace: that of a StackOverflowError has a thousand. -->
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %replace(%replace(%msg){'[\r\n\x85\x{2028}\x{2029}]+', ' | '}){'[\p{C}&amp;&amp;[^\t]]', '?'}%n%trace{50}</pattern>
    </encoder>
  </appender>
  <logger name="akka" level="${SWELL_AKKA_LOG_LEVEL:-WARN}"/>
  <!-- Swell logs itself if a port is taken. -->
  <logger name="akka.io.TcpListener" level="OFF"/>
  <!-- Warns of each attempt to connect. The cluster itself reports nodes that are lost. -->
  <logger name="akka.stream.Materializer" level="ERROR"/>
  <root level="${SWELL_LOG_LEVEL:-INFO}">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
