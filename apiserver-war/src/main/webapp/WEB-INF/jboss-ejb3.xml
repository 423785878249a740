<?xml version="1.0" encoding="UTF-8"?>
<jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <!-- Each thread of WildFly's EJB pool has its first task on its stack for life (JBoss Threads 3.9). Where that is a timer's, all
       classes of the deployment stay until the server ends: so here, and only here, a managed thread calls the beans' timer methods. -->
  <enterprise-beans>
    <session>
      <ejb-name>SchedulerBean</ejb-name>
      <ejb-class>org.nakhoda.scheduler.ejb.SchedulerWithoutTimer</ejb-class>
      <session-type>Singleton</session-type>
    </session>
    <session>
      <ejb-name>ControllerManagerBean</ejb-name>
      <ejb-class>org.nakhoda.controllers.ejb.ControllerManagerWithoutTimer</ejb-class>
      <session-type>Singleton</session-type>
    </session>
  </enterprise-beans>
</jboss:ejb-jar>
