<!-- The laboratory speaks to a person: what libraries log is shown only when something is wrong. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss} %-5level %logger{0} %msg%n%ex{3}</pattern></encoder>
  </appender>
  <!-- A laboratory that is being stopped has no kubeconfig any more. -->
  <logger name="io.fabric8.kubernetes.client.Config" level="OFF"/>
  <!-- Only simulated nodes run in this process, and what is an error to them is a fault on purpose. -->
  <logger name="sys.storage.raft.engine" level="OFF"/>
  <logger name="sys.storage.raft.disk" level="OFF"/>
  <logger name="sys.storage.raft.server" level="OFF"/>
  <root level="ERROR"><appender-ref ref="stderr"/></root>
</configuration>
