<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <deployment>
    <!-- the WAR brings its own JAX-RS and Hibernate, and has no use for the others -->
    <exclude-subsystems>
      <subsystem name="jaxrs"/>
      <subsystem name="jpa"/>
      <subsystem name="jsf"/>
      <subsystem name="webservices"/>
      <subsystem name="batch-jberet"/>
    </exclude-subsystems>
    <dependencies>
      <module name="jakarta.ws.rs.api"/>
      <module name="jdk.unsupported"/>
    </dependencies>
  </deployment>
</jboss-deployment-structure>
