<domain application-root="${com.sun.aas.instanceRoot}/applications" log-root="${com.sun.aas.instanceRoot}/logs" version="42">
  <hazelcast-runtime-configuration generate-names="true"/>
  <security-configurations>
    <authorization-service default="true" name="authorizationService">
      <security-provider name="simpleAuthorization" type="Simple" provider-name="simpleAuthorizationProvider">
        <authorization-provider-config support-policy-deploy="false" name="simpleAuthorizationProviderConfig"/>
      </security-provider>
    </authorization-service>
  </security-configurations>
  <system-applications/>
  <applications/>
  <resources>
    <context-service object-type="system-all" jndi-name="concurrent/__defaultContextService"/>
    <managed-executor-service maximum-pool-size="200" keep-alive-seconds="300" long-running-tasks="true" hung-after-seconds="300" object-type="system-all" jndi-name="concurrent/__defaultManagedExecutorService"/>
    <managed-scheduled-executor-service keep-alive-seconds="300" long-running-tasks="true" hung-after-seconds="300" object-type="system-all" jndi-name="concurrent/__defaultManagedScheduledExecutorService"/>
    <managed-thread-factory object-type="system-all" jndi-name="concurrent/__defaultManagedThreadFactory"/>
  </resources>
  <servers>
    <server name="server" config-ref="server-config">
      <resource-ref ref="concurrent/__defaultContextService"/>
      <resource-ref ref="concurrent/__defaultManagedExecutorService"/>
      <resource-ref ref="concurrent/__defaultManagedScheduledExecutorService"/>
      <resource-ref ref="concurrent/__defaultManagedThreadFactory"/>
    </server>
  </servers>
  <configs>
    <config name="server-config">
      <payara-executor-service-configuration/>
      <cdi-service enable-concurrent-deployment="true" pre-loader-thread-pool-size="2"/>
      <!-- the masters find each other by Raft; no data grid, no port of its own -->
      <hazelcast-config-specific-configuration enabled="false" clustering-enabled="false"/>
      <health-check-service-configuration enabled="false"/>
      <http-service>
        <access-log rotation-interval-in-minutes="15"/>
        <virtual-server id="server" network-listeners="https-listener" access-log="" access-logging-enabled="false"/>
      </http-service>
      <admin-service type="das-and-server" system-jmx-connector-name="system">
        <jmx-connector name="system" enabled="false" security-enabled="false" auth-realm-name="admin-realm" address="127.0.0.1" port="8686"/>
        <das-config/>
      </admin-service>
      <connector-service class-loading-policy="global"/>
      <ejb-container>
        <!-- timers are not persistent: the cluster's state is in the store alone -->
        <ejb-timer-service ejb-timer-service="Dummy"/>
      </ejb-container>
      <log-service file="${com.sun.aas.instanceRoot}/logs/server.log" log-rotation-limit-in-bytes="2000000">
        <module-log-levels/>
      </log-service>
      <monitoring-service-configuration enabled="false"/>
      <microprofile-metrics-configuration enabled="false"/>
      <microprofile-healthcheck-configuration enabled="false"/>
      <microprofile-openapi-configuration enabled="false"/>
      <microprofile-fault-tolerance-configuration/>
      <microprofile-config/>
      <security-service>
        <auth-realm name="admin-realm" classname="com.sun.enterprise.security.auth.realm.file.FileRealm">
          <property name="file" value="${com.sun.aas.instanceRoot}/config/admin-keyfile"/>
          <property name="jaas-context" value="fileRealm"/>
        </auth-realm>
        <auth-realm name="file" classname="com.sun.enterprise.security.auth.realm.file.FileRealm">
          <property name="file" value="${com.sun.aas.instanceRoot}/config/keyfile"/>
          <property name="jaas-context" value="fileRealm"/>
        </auth-realm>
        <auth-realm name="certificate" classname="com.sun.enterprise.security.auth.realm.certificate.CertificateRealm"/>
        <jacc-provider name="default" policy-provider="fish.payara.security.jacc.provider.PolicyProviderImpl" policy-configuration-factory-provider="fish.payara.security.jacc.provider.PolicyConfigurationFactoryImpl"/>
        <audit-module name="default" classname="com.sun.enterprise.security.ee.Audit">
          <property name="auditOn" value="false"/>
        </audit-module>
        <property name="default-digest-algorithm" value="SHA-256"/>
      </security-service>
      <transaction-service tx-log-dir="${com.sun.aas.instanceRoot}/logs"/>
      <java-config/>
      <phone-home-runtime-configuration enabled="false"/>
      <request-tracing-service-configuration/>
      <notification-service-configuration/>
      <batch-runtime-configuration table-prefix="jbatch" data-source-lookup-name="jdbc/__default"/>
      <availability-service/>
      <network-config>
        <protocols>
          <protocol name="https-listener">
            <http default-virtual-server="server" http2-enabled="false">
              <file-cache enabled="false"/>
            </http>
          </protocol>
        </protocols>
        <network-listeners>
          <!-- never opened: the application opens the API's port itself -->
          <network-listener name="https-listener" enabled="false" address="127.0.0.1" port="8181" protocol="https-listener" transport="tcp" thread-pool="http-thread-pool"/>
        </network-listeners>
        <transports>
          <transport name="tcp" byte-buffer-type="HEAP" tcp-no-delay="true"/>
        </transports>
      </network-config>
      <thread-pools>
        <thread-pool name="http-thread-pool"/>
        <thread-pool name="thread-pool-1" min-thread-pool-size="2" max-thread-pool-size="200"/>
      </thread-pools>
      <amx-configuration/>
      <stuck-threads-checker/>
      <iiop-service/>
      <web-container>
        <session-config>
          <session-manager>
            <store-properties/>
            <manager-properties/>
          </session-manager>
          <session-properties/>
        </session-config>
      </web-container>
      <jdbc-config-source-configuration/>
      <group-management-service>
        <failure-detection/>
      </group-management-service>
      <monitoring-service>
        <module-monitoring-levels/>
      </monitoring-service>
    </config>
  </configs>
  <property name="administrative.domain.name" value="nakhoda"/>
  <deployment-groups/>
  <clusters/>
</domain>
